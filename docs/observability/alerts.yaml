# Prometheus alerting rules for Vigie. The summary says what has happened, and the description what to do.
# Every node is scraped as job "vigie": GET /metrics with an administrator's API key, or
# listen.metrics without TLS on an inner network.
groups:
  - name: vigie-writes
    rules:
      - alert: VigieNoLeader
        expr: max by (job) (vigie_cluster_connected) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: No node sees a leader with a majority. Searches go on, writes wait.
          resume: Aucun nœud ne voit de chef avec une majorité. Les recherches continuent, les écritures attendent.
          description: >-
            Start the voters that are down, and check their links. If the majority is lost for good, recover
            (docs/guide/runbook.md#lost-quorum).
      - alert: VigieWritesFail
        expr: sum by (instance, outcome) (rate(vigie_cluster_proposals_total{outcome!="committed"}[5m])) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Writes end as {{ $labels.outcome }} on {{ $labels.instance }}.
          resume: Des écritures finissent en {{ $labels.outcome }} sur {{ $labels.instance }}.
          description: >-
            Read the label 'outcome'. For 'disk', check the leader's disk. For 'no_leader', see VigieElections. For 'overloaded', slow the
            import down. After 'unknown', clients must retry with the same idempotency key.
      - alert: VigieSlowWrites
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(vigie_cluster_commit_seconds_bucket[5m]))) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: One write in a hundred takes longer than a second on {{ $labels.instance }}.
          resume: Une écriture sur cent prend plus d'une seconde sur {{ $labels.instance }}.
          description: >-
            Compare the times for disk sync and apply on the dashboard, and check the links. If the leader is slow, run 'vigie cluster
            transfer'.
      - alert: VigieApplyLag
        expr: vigie_cluster_apply_lag_entries > 1000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} entries behind what it knows to be committed."
          resume: "{{ $labels.instance }} a {{ $value }} entrées de retard sur ce qu'il sait validé."
          description: >-
            Check the node's disk and processor. During an import this is no fault.
  - name: vigie-nodes
    rules:
      - alert: VigieNodeDown
        expr: up{job="vigie"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer."
          resume: "{{ $labels.instance }} ne répond pas."
          description: >-
            Read 'systemctl status vigie' and the end of the log. After damage, run 'vigie fsck' before you start the node.
      - alert: VigieMemberSilent
        expr: vigie_cluster_member_reachable == 0 and on (instance) vigie_cluster_leader == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The leader does not reach {{ $labels.name }}.
          resume: Le chef n'atteint pas {{ $labels.name }}.
          description: >-
            Start the member or repair its link. Do not remove a node that is only cut off: it still answers searches.
      - alert: VigieQuorumThin
        expr: vigie_cluster_quorum_spare == 0 and on (instance) vigie_cluster_leader == 1 and on (instance) vigie_cluster_voters > 2
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: When one more voter fails, writes stop.
          resume: Si un votant de plus tombe, les écritures s'arrêtent.
          description: >-
            'vigie cluster members' names the silent voters, and says what to do if one is gone for good.
      - alert: VigieElections
        expr: increase(vigie_cluster_leader_changes_total[15m]) > 4
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} saw {{ $value }} leaders in a quarter of an hour."
          resume: "{{ $labels.instance }} a vu {{ $value }} chefs en un quart d'heure."
          description: >-
            Check the links and 'link.profile' with 'vigie doctor', and the leader's disk.
      - alert: VigieListOld
        expr: vigie_cluster_list_age_seconds > 3600
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The list of {{ $labels.instance }} is {{ humanizeDuration $value }} old. It still answers, and says so.
          resume: La liste de {{ $labels.instance }} date de {{ humanizeDuration $value }}. Il répond encore, et le dit.
          description: >-
            Repair the link, and tell the post that its list is old.
      - alert: VigieMemberListOld
        expr: vigie_cluster_member_list_age_seconds > 86400 and on (instance) vigie_cluster_leader == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }} was last heard with a current list {{ humanizeDuration $value }} ago."
          resume: "{{ $labels.name }} n'a plus de liste à jour connue depuis {{ humanizeDuration $value }}."
          description: >-
            Repair the link, and tell the post that its list is old.
      - alert: VigieDiverged
        expr: vigie_cluster_diverged == 1 or vigie_cluster_members_diverged > 0
        labels: {severity: critical}
        annotations:
          summary: The nodes' states differ, as {{ $labels.instance }} sees it.
          resume: Les états des nœuds diffèrent, vu de {{ $labels.instance }}.
          description: >-
            'vigie status' names the node that differs, which takes no writes. Run 'vigie fsck' on it, then remove it and join it again.
      - alert: VigiePartnerQuarantine
        expr: vigie_cluster_partners_quarantined > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Nothing newer is taken from a partner country; 'vigie status' says from which and why.
          resume: Plus rien de nouveau n'est accepté d'un pays partenaire ; « vigie status » dit lequel et pourquoi.
          description: >-
            The partner's last verified list stays in use. Call the partner, and read out the reason that 'vigie status' gives. The node
            retries by itself.
      - alert: VigiePartnerLate
        expr: vigie_cluster_partners_late > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: A partner country's list is older than promised; leads say how old.
          resume: La liste d'un pays partenaire est plus ancienne que promis ; les réponses disent de combien.
          description: >-
            Repair the link, or get a file by courier and run 'vigie partner import'.
      - alert: VigieSweep
        expr: increase(vigie_watch_alerts_total[15m]) > 0
        labels: {severity: critical}
        annotations:
          summary: An account looks through the list, or somebody guesses at its password; 'vigie incident list' says which.
          resume: Un compte parcourt la liste, ou quelqu'un cherche son mot de passe ; « vigie incident list » dit lequel.
          description: >-
            An account searched or saw unusually much (docs/reference/audit.md#abuse-detection) or opened a decoy, or somebody is guessing
            its password. Find the account in 'vigie incident list', and ask its holder. Without a good reason, run 'vigie user disable'.
            The incident has a deadline of 72 hours.
      - alert: VigiePartnerUnusable
        expr: vigie_cluster_partners_unusable > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Items of a partner country can't be found here; 'vigie status' says how many and why.
          resume: Des fiches d'un pays partenaire ne peuvent pas être trouvées ici ; « vigie status » dit combien et pourquoi.
          description: >-
            'vigie status' says why. Raise the partner's quota, or tell the partner which item is at fault.
      - alert: VigieCountryForged
        expr: max(vigie_partner_another_history) > 0
        labels: {severity: critical}
        annotations:
          summary: A partner country holds a history that this one never signed. Somebody else has an online key; 'vigie country --help' says how to revoke it.
          resume: Un pays partenaire détient un historique que celui-ci n'a jamais signé. Quelqu'un d'autre a une clé en ligne ; « vigie country --help » dit comment la révoquer.
          description: >-
            Revoke the key as 'vigie country --help' explains. Call the partner that 'vigie partner status' names.
      - alert: VigieHitReportWaits
        expr: vigie_cluster_hit_reports_unsent != 0
        labels: {severity: critical}
        annotations:
          summary: A hit report to a partner waits for approval; see 'vigie partner decisions'.
          resume: Un avis à un partenaire attend votre accord ; voir « vigie partner decisions ».
          description: >-
            Somebody may be held, and the alert's owner does not know. Read 'vigie partner decisions', and send or withhold the report.
      - alert: VigieSplitView
        expr: vigie_cluster_partners_split_view > 0
        labels: {severity: critical}
        annotations:
          summary: A partner country shows different histories to its partners, or somebody else does with its key; 'vigie partner show' says with whom to compare by voice.
          resume: Un pays partenaire montre des historiques différents à ses partenaires, ou quelqu'un d'autre le fait avec sa clé ; « vigie partner show » dit avec qui comparer de vive voix.
          description: >-
            Call the suspected partner and the other one that 'vigie partner show' names, and compare the 'history' lines. The suspected
            partner must revoke its key and open a new epoch.
      - alert: VigieRetiredKeyUsed
        expr: increase(vigie_partner_retired_key_requests_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: Somebody uses a stolen post, or a key that a partner has replaced. The requests were refused.
          resume: Quelqu'un utilise un poste volé, ou une clé qu'un partenaire a remplacée. Les demandes ont été refusées.
          description: >-
            'vigie partner status' and the log say where the request came from. Tell the partner concerned.
      - alert: VigieHitReportLate
        expr: max(vigie_hit_reports_late{direction="received"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A partner country reported an encounter with an entry of ours, and nobody has acknowledged it for 12 hours; 'vigie hit reports --waiting' shows which.
          resume: Un pays partenaire a signalé une rencontre avec une de nos fiches, et personne n'en a accusé réception depuis 12 heures ; « vigie hit reports --waiting » dit laquelle.
          description: >-
            Run 'vigie hit reports --waiting', then 'vigie hit acknowledge' with the report's id.
      - alert: VigieCountryCertificate
        expr: max(vigie_partner_signature_due) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: Partner countries get nothing new, or soon won't. The country's offline key must sign; 'vigie country show' says for what.
          resume: Les pays partenaires ne reçoivent plus rien de nouveau, ou bientôt plus. La clé hors ligne du pays doit signer ; « vigie country show » dit pour quoi.
          description: >-
            The certificate of your country's online keys ends within 30 days, or a restore has made it invalid. Have the offline key sign
            again (docs/guide/runbook.md#sign-with-the-offline-key).
      - alert: VigieClock
        expr: vigie_cluster_clock_trusted == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The clock of {{ $labels.instance }} is wrong. 'vigie status' there says what to do.
          resume: L'horloge de {{ $labels.instance }} est fausse. « vigie status » y dit que faire.
          description: >-
            Set the clock, best with a time server, and check its battery.
      - alert: VigieClockInDoubt
        expr: vigie_clock_in_doubt == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The clock of {{ $labels.instance }} is in doubt. Set it; if it is right, 'vigie status' says whether to run 'vigie clock confirm' or 'vigie clock reset'.
          resume: L'horloge de {{ $labels.instance }} est douteuse. Réglez-la ; si elle est juste, « vigie status » dit s'il faut « vigie clock confirm » ou « vigie clock reset ».
          description: >-
            Erasure pauses meanwhile. Set the clock, or confirm the date (docs/guide/clock.md).
      - alert: VigieExpiry
        expr: max by (job, kind) (vigie_expiries) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: A certificate or key ({{ $labels.kind }}) ends within a month, or has ended. 'vigie status' says which, and how to renew it.
          resume: Un certificat ou une clé ({{ $labels.kind }}) expire d'ici un mois, ou a expiré. « vigie status » dit quoi renouveler, et comment.
          description: >-
            'vigie status' names the certificate or key, and the remedy. Revoke a key that is no longer needed.
      - alert: VigieCertificate
        expr: vigie_cluster_certificate_seconds < 2592000
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The certificate of {{ $labels.instance }} ends in {{ humanizeDuration $value }} and was not renewed.
          resume: Le certificat de {{ $labels.instance }} finit dans {{ humanizeDuration $value }} et n'a pas été renouvelé.
          description: >-
            Check the node's clock. If all nodes raise this alarm, 'vigie status' may say that the cluster's certificate authority is near
            the end of its ten years. Replace it (docs/guide/operations.md#rotate-keys) before that day.
  - name: vigie-records
    rules:
      - alert: VigieBackupOld
        expr: min by (job) (vigie_backup_age_seconds) > 48 * 3600
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "No node has a verified backup of the last two days."
          resume: "Aucun nœud n’a de sauvegarde vérifiée de moins de deux jours."
          description: >-
            Run 'vigie backup now', which says what fails (docs/guide/operations.md#back-up).
      - alert: VigieWebhookRefused
        expr: max by (job, webhook) (vigie_webhook_set_aside) > 0 or max by (job, webhook) (vigie_webhook_disabled) > 0
        labels: {severity: critical}
        annotations:
          summary: "The receiver of webhook {{ $labels.webhook }} has refused messages, or says that it is gone."
          resume: "Le destinataire du webhook {{ $labels.webhook }} a refusé des messages, ou dit ne plus exister."
          description: >-
            Run 'vigie hit webhook list', and pass the refused messages on by hand.
      - alert: VigieWebhookFailing
        expr: max by (job, webhook) (vigie_webhook_faulty) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The receiver of webhook {{ $labels.webhook }} takes no messages; they wait."
          resume: "Le destinataire du webhook {{ $labels.webhook }} ne prend pas les messages ; ils attendent."
          description: >-
            Run 'vigie hit webhook list', and pass the refused messages on by hand.
      - alert: VigieEntriesEnding
        expr: max by (job) (vigie_entries_ending_soon) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} entries of this country end within 30 days: withdraw or extend them."
          resume: "{{ $value }} fiches de ce pays prennent fin sous 30 jours : les retirer ou les prolonger."
          description: >-
            Keep or end the entries with 'vigie entry review'.
      - alert: VigieEntriesRanOut
        expr: max by (job) (vigie_entries_ran_out) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} entries of this country have run out without a decision, and raise no lead."
          resume: "{{ $value }} fiches de ce pays ont expiré sans décision, et ne donnent plus de piste."
          description: >-
            Keep or end the entries with 'vigie entry review'.
      - alert: VigieReviewsDue
        expr: max by (job) (vigie_entries_review_due_soon) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} entries of this country are to be reviewed within 30 days."
          resume: "{{ $value }} fiches de ce pays sont à réexaminer sous 30 jours."
          description: >-
            Keep or end the entries with 'vigie entry review'.
      - alert: VigieReviewsOverdue
        expr: max by (job) (vigie_entries_review_overdue) > 0
        for: 24h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} entries of this country should have been reviewed by now."
          resume: "{{ $value }} fiches de ce pays auraient dû être réexaminées."
          description: >-
            Keep or end the entries with 'vigie entry review'.
      - alert: VigieEntriesIndistinct
        expr: max by (job) (sum by (job, instance) (vigie_entries_alerting{list="own", when=~"with_document|never"})) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} entries of this country raise no lead for a person with a new passport."
          resume: "{{ $value }} fiches de ce pays ne déclenchent aucune piste si la personne a un nouveau passeport."
          description: >-
            Run 'vigie entry list --indistinct', and complete these entries (docs/reference/entries.md#when-an-entry-raises-a-lead).
      - alert: VigieEntriesDisplaced
        expr: max by (job) (vigie_entries_displaced) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} entries of this country raise a lead less readily because of partners' entries and public lists."
          resume: "{{ $value }} fiches de ce pays donnent moins facilement une piste à cause des fiches des partenaires et des listes publiques."
          description: >-
            Run 'vigie entry list --displaced'. Complete these entries, or withdraw public ones that you do not need.
  - name: vigie-disks
    rules:
      - alert: VigieDisk
        expr: vigie_cluster_disk_state >= 2
        labels: {severity: critical}
        annotations:
          summary: The disk of {{ $labels.instance }} is full (2), failing (3), hung (4) or corrupt (5), here {{ $value }}.
          resume: Le disque de {{ $labels.instance }} est plein (2), défaillant (3), bloqué (4) ou corrompu (5), ici {{ $value }}.
          description: >-
            Searches go on while the audit log can be written. Make room, and writes resume by themselves. Or replace the disk, remove the
            node and join it again.
      - alert: VigieRepaired
        expr: vigie_cluster_repairs_total > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has found damaged data on its disk and has repaired itself."
          resume: "{{ $labels.instance }} a trouvé des données abîmées sur son disque et s'est réparé."
          description: >-
            Check 'smartctl' and the kernel's log. Replace the disk before two nodes fail at once. A restart ends the alarm.
      - alert: VigieDiskSlow
        expr: vigie_cluster_disk_state == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Syncs to the disk of {{ $labels.instance }} take long.
          resume: Les écritures sûres sur le disque de {{ $labels.instance }} sont lentes.
          description: >-
            Searches go on while the audit log can be written. Make room, and writes resume by themselves. Or replace the disk, remove the
            node and join it again.
      - alert: VigieDiskSpace
        expr: vigie_cluster_disk_free_bytes < 1073741824
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ humanize1024 $value }}B free."
          resume: Il reste {{ humanize1024 $value }}o sur {{ $labels.instance }}.
          description: >-
            Searches go on while the audit log can be written. Make room, and writes resume by themselves. Or replace the disk, remove the
            node and join it again.
      - alert: VigieAuditFails
        expr: increase(vigie_audit_failures_total[5m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} withholds answers because it can't write its audit log."
          resume: "{{ $labels.instance }} retient des réponses, faute de pouvoir écrire son journal d'audit."
          description: >-
            The node refuses searches. Follow VigieDisk at once.
      - alert: VigieUnrecorded
        expr: vigie_searches_unrecorded > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} searches on {{ $labels.instance }} are not in its audit log, which can't be written."
          resume: "{{ $value }} recherches sur {{ $labels.instance }} manquent à son journal d'audit, qui ne peut être écrit."
          description: >-
            Make room on the disk without stopping the node: the waiting events are in memory only.
      - alert: VigieSnapshotsFail
        expr: increase(vigie_cluster_snapshot_failures_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} could not write a snapshot; its log grows."
          resume: "{{ $labels.instance }} n'a pas pu écrire d'instantané ; son journal grossit."
          description: >-
            Follow VigieDisk.
      - alert: VigieSnapshotLoop
        expr: increase(vigie_cluster_restores_total[1h]) > 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} took over {{ $value }} snapshots in an hour; it does not catch up by the log."
          resume: "{{ $labels.instance }} a repris {{ $value }} instantanés en une heure ; il ne rattrape pas le journal."
          description: >-
            Check the node's link and disk, and pause imports.
  - name: vigie-matching
    rules:
      - alert: VigieSearchesRefused
        expr: increase(vigie_searches_refused_total[5m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses searches because it is busy."
          resume: "{{ $labels.instance }} refuse des recherches, trop occupé."
          description: >-
            The node refuses some work, and the label 'queue' says which (docs/reference/failures.md#a-busy-node). Send some searches to
            another node, or give this node more workers or cores.
      - alert: VigiePhotosMissing
        expr: vigie_cluster_blobs_wanted > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lacks {{ $value }} photos; the entries are found without them."
          resume: "Il manque {{ $value }} photos à {{ $labels.instance }} ; les fiches sont trouvées sans elles."
          description: >-
            Start the node where the photos were enrolled, or wait if the link is slow.
      - alert: VigieTemplatesSkipped
        expr: vigie_gallery_skipped > 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} templates can't be found on {{ $labels.instance }}: another model made them."
          resume: "{{ $value }} modèles de visage sont introuvables sur {{ $labels.instance }} : faits par un autre encodeur."
          description: >-
            Run 'vigie calibration show', and enrol these photos again.
      - alert: VigieCalibrationBehind
        expr: vigie_calibration_current == 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} compares faces by an earlier calibration."
          resume: "{{ $labels.instance }} compare les visages selon un étalonnage antérieur."
          description: >-
            Run 'vigie calibration show' on the node, and read its log.
  - name: vigie-edge-posts
    rules:
      - alert: VigiePostLacksWithdrawal
        expr: max by (post, problem) (vigie_edge_post_problem{problem="lacks_withdrawal"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.post }} lacks a withdrawal, and may stop somebody wrongly."
          resume: "{{ $labels.post }} n'a pas reçu un retrait, et peut retenir quelqu'un à tort."
          description: >-
            Call the post. 'vigie today' gives its number.
      - alert: VigiePostSilent
        expr: max by (post, problem) (vigie_edge_post_problem{problem="silent"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.post }} is silent."
          resume: "{{ $labels.post }} ne répond plus."
          description: >-
            'vigie cluster post list' says what to do about each problem (docs/reference/sharing.md#the-state-of-a-post).
      - alert: VigiePostTrouble
        expr: max by (post, problem) (vigie_edge_post_problem{problem!~"lacks_withdrawal|silent|not_reported"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.post }} is in trouble: {{ $labels.problem }}."
          resume: "{{ $labels.post }} est à traiter : {{ $labels.problem }}."
          description: >-
            'vigie cluster post list' says what to do about each problem (docs/reference/sharing.md#the-state-of-a-post).
