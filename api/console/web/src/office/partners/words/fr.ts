export default {
  'obstacle.held_back': 'Envois en pause depuis la restauration : voir « Après la restauration ».',
  'differences.urgent': 'Urgent',
  'differences.open': 'Ouvrir le dossier',
  'differences.more': 'Personnes moins urgentes non affichées : {n}.',
  'differences.post': 'poste {post}',
  'returned.title': 'Après la restauration',
  'returned.no_answer': '{name} : pas encore de réponse sur ce qui y est détenu.',
  'returned.policy_lost': '{name} : les dernières règles de partage sont perdues. Rétablissez-les, puis reprenez les envois.',
  'returned.would_lose': '{name} détient des fiches qui sont hors de la liste ici. Décidez de chacune, puis reprenez les envois.',
  'returned.unread': '{name} : ces fiches n’ont pas pu être récupérées.',
  'returned.held': 'Ce pays garde sa copie et ne reçoit rien, pas même les retraits.',
  'returned.courier': 'Sans liaison, demandez un fichier écrit avec cette option :',
  'returned.resume': 'Reprendre avec la liste actuelle',
  'returned.resume.help': 'Le destinataire perd les fiches qu’il n’a pas rendues, et celles que les règles actuelles ne lui montrent pas.',
  'returned.record': 'Fiche',
  'returned.from': 'Source',
  'returned.todo': 'À faire',
  'returned.none': 'Rien à revoir.',
  'returned.more': 'Afficher la suite',
  'returned.off': 'Hors de la liste : décidez si elle vaut encore.',
  'returned.missing': 'À ressaisir : {what}.',
  'returned.photos': 'Photos à ajouter de nouveau : {n}.',
  'returned.leaves': 'N’est plus montrée à : {who}. Vérifiez les règles de partage.',
  'returned.notHeld': 'Absente chez : {who}. Vérifiez si elle a été retirée, et qui peut la recevoir.',
  'returned.release': 'Aucun partenaire ne l’a rendue : vérifiez qui peut la recevoir.',
  'returned.conflict': 'Modifiée ici depuis, une copie n’a donc pas été reprise : vérifiez son contenu.',
  'obstacles.to': '{name} : rien ne part.',
  'obstacles.from': '{name} : rien n’arrive.',
  'obstacles.clock': '{name} : vérifiez les horloges.',
  'obstacle.clock_ahead': 'Son horloge avance, ou la nôtre retarde. Des fiches peuvent manquer.',
  'obstacle.clock_behind': 'Son horloge retarde ou est douteuse, ou la nôtre avance.',
  'obstacle.clock_here': 'L’horloge de ce serveur est fausse ou douteuse.',
  'obstacle.clock_dropped': 'Notre horloge a avancé, et des fiches manquent. Lancez « vigie clock reset ».',
  'obstacle.not_certified': 'Ce pays n’a pas de certificat valable. Faites-en signer un par la clé hors ligne, et installez-le plus bas.',
  'obstacle.another_history': 'Quelqu’un d’autre a une clé en ligne de ce pays. Révoquez-la : « vigie country --help ».',
  'obstacle.lost_history': 'Le partenaire a reçu ce que ce pays a perdu depuis. Voyez « vigie partner status ».',
  'obstacle.no_address':
    'La carte de ce pays n’a pas d’adresse. Ajoutez-en une plus bas et renvoyez la carte, ou envoyez un fichier par porteur.',
  'obstacle.no_listener':
    'Ce serveur n’écoute pas les partenaires. Faites régler listen.partners sur les serveurs que nomme la carte, puis redémarrez-les.',
  'obstacle.never_fetched':
    'Le partenaire n’a pas encore demandé la liste. A-t-il ajouté la carte de ce pays ? Le pare-feu le laisse-t-il passer ?',
  'obstacle.not_fetching':
    'Le partenaire n’a pas confirmé des changements vieux de plus d’une heure. Appelez-le, ou envoyez un fichier par porteur.',
  'obstacle.no_policy': 'Aucun partage ne lui est accordé. Choisissez ce qu’il voit dans le tableau suivant.',
  'obstacle.no_entry': 'Ce pays n’a pas de fiche active. Inscrivez-en une, et destinez-la à ce partenaire.',
  'obstacle.not_releasable':
    'Aucune fiche active ne lui est destinée. Nommez-le dans une fiche, ou sous Fiches, « Modifier plusieurs fiches ».',
  'obstacle.unknown_caveat': 'Les fiches qui lui sont destinées portent une mise en garde inconnue. Ajoutez-la à la liste plus bas.',
  'obstacle.category_not_granted':
    'Les fiches qui lui sont destinées sont d’une catégorie qu’il ne voit pas. Accordez-la dans le tableau suivant.',
  'obstacle.nothing_left': 'Les mises en garde retiennent tout ce qui lui est accordé. Accordez une autre partie des fiches.',
  'obstacle.no_report':
    'Il ne voit que les documents signalés, et aucun ne lui est destiné. Destinez-lui-en, ou accordez aussi des fiches.',
  'obstacle.quarantine': 'Sa liste n’a pas passé la vérification. Le serveur réessaie ; si cela dure, appelez le partenaire.',
  'obstacle.no_file':
    'Sa liste vient par porteur, et aucun fichier n’a été lu. Lisez-en un plus bas, ou demandez une carte avec une adresse.',
  'obstacle.unreachable':
    'Aucune de ses adresses ne répond. Vérifiez la liaison et les pare-feu, et demandez-lui si listen.partners est réglé.',
  'obstacles.keys': '{name} : vérifiez les clés.',
  'obstacle.keys_unsigned': 'Les anciennes clés restent valables tant que la clé hors ligne n’a pas signé le prochain certificat.',
  'obstacle.keys_not_taken':
    'Il accepte peut-être nos anciennes clés. Sans liaison, échangez un fichier. Sur une version ancienne, il lui faut notre carte à jour.',
  'obstacle.keys_old_used':
    'Quelqu’un a utilisé une de ses anciennes clés et a été refusé. Prévenez le partenaire : c’est peut-être une machine volée.',
  'obstacle.keys_retired': 'Il refuse nos clés, remplacées depuis cette sauvegarde. Remplacez-les de nouveau, ci-dessous.',
  'replace.title': 'Remplacer les clés',
  'replace.help':
    'Les postes prennent seuls les nouvelles clés, les partenaires après signature par la clé hors ligne. Faites ensuite une sauvegarde.',
  'replace.older':
    'Sur une version ancienne, un poste ne reçoit plus rien avant sa mise à jour, ni un partenaire avant d’avoir la nouvelle carte.',
  'obstacle.wrong_key': 'Ce qui répond à son adresse n’a pas la clé de sa carte. Demandez-lui une nouvelle carte, avec la bonne adresse.',
  'obstacle.not_paired':
    'Il n’a pas ajouté la carte de ce pays, ou l’a retirée. Envoyez-la-lui, et lisez le code de contrôle au téléphone.',
  'obstacle.partner_not_certified': 'Il n’a pas de certificat valable. Demandez-lui d’en faire signer un.',
  'obstacle.waiting': 'Il répond, mais sa liste n’est pas encore arrivée. Revenez dans une minute.',
  'obstacle.unusable': 'Aucune de ses fiches n’est utilisable ici. « vigie partner show » en dit la cause.',
  'obstacle.shares_nothing': 'La liaison fonctionne, mais il ne partage rien avec ce pays. Demandez-lui ce que dit son écran.',
  'export.holds':
    'Fiches : {entries}, documents : {documents}, nouveaux retraits : {withdrawals}, comptes rendus : {hit_reports}, compléments : ' +
    '{disclosures}, photos : {photos}.',
  'export.left_out': 'Photos ou compléments omis, faute de place ou à cause de la version du partenaire : {left_out}.',
  'export.old':
    'Mises en garde, fins et interpellations peuvent manquer. Lisez d’abord le fichier du partenaire, ou indiquez ce que lit sa version.',
  'import.damaged': 'Ce fichier est abîmé, ou n’est pas celui d’un partenaire. Copiez-le de nouveau.',
  'former.lacks': '{name} : retiré, mais a peut-être encore votre liste. Appelez-le et, sans liaison, envoyez un dernier fichier.',
  'former.forget': 'Ne plus attendre',
  'former.forget.help': 'À faire quand il dit que votre liste est effacée. Il ne recevra plus aucun retrait.',
  'add.phone': 'Téléphone pour les retraits urgents',
  'add.anew': 'Il a refait l’appairage : effacer sa liste ici et prendre la nouvelle',
  'country_key.lost': 'La clé du pays est perdue',
  'country_key.lost.help':
    'Faites ensuite signer un certificat par la nouvelle clé, envoyez la nouvelle carte aux partenaires et lisez-leur son code ' +
    'par téléphone.',
  'former.kept': '{name} : votre liste n’a pas pu être reprise. Appelez ce pays pour qu’il l’efface.',
}
