import { answer, api, type Schemas } from '../../api'
import { base64, shrink } from '../../photo'
import { t as common } from '../../words.svelte'
import { ahead, instant, partial, safetyWarnings, through } from '../entries/draft.svelte'
import { t } from '../words'
import { combinations, passports, several, type Target } from './columns'
import type { Kind } from './kinds'
import type { Line, Post } from './run.svelte'
import { fileOf } from './sheet'

type Input = Schemas['EntryInput']
const choices = <K extends string>(codes: readonly K[], words: (code: K) => string) => codes.map((code) => [code, words(code)] as const)

/** What a cell of safety warnings can mean: none, one or several of them. */
const warningChoices = () => [
  ['none', t('entry.warning.none')] as const,
  ...combinations(safetyWarnings).map((some) => [some.join(', '), some.map((w) => t(`entry.warning.${w}`)).join(', ')] as const),
]

/** What a line of a list of persons can say. */
const targets = (): Target[] => [
  { key: 'surname', heads: ['nom', 'nom de famille', 'apelido'] },
  { key: 'given', heads: ['prenom', 'prenoms', 'given names', 'nomes'] },
  { key: 'full', heads: ['nom complet', 'name', 'full name', 'nome completo'] },
  { key: 'alias', heads: ['alias', 'surnom', 'dit'] },
  { key: 'birth', heads: ['naissance', 'date de naissance', 'date of birth', 'nascimento'], holds: 'date' },
  { key: 'place', heads: ['lieu', 'lieu de naissance', 'place of birth', 'local'] },
  { key: 'father', heads: ['pere', 'nom du pere', 'prenom du pere', 'fils de', "father's name", 'pai', 'nome do pai'] },
  { key: 'mother', heads: ['mere', 'nom de la mere', "mother's name", 'mae', 'nome da mae'] },
  { key: 'sex', heads: ['sexe', 'sexo'], options: [['M', 'H'], ['F', 'F'], ['X', 'X']] },
  { key: 'nationalities', heads: ['nationalite', 'nationality', 'nacionalidade'] },
  { key: 'passport', heads: ['passeport', 'numero', 'passaporte', 'document'], holds: 'number' },
  { key: 'issuer', heads: ['emetteur', 'pays emetteur', 'emissor'] },
  { key: 'photo', heads: ['photos', 'fichier', 'foto'] },
  { key: 'category', heads: ['categorie', 'categoria'], needed: true, usual: 'smuggler', options: choices(['smuggler', 'trafficker', 'document_fraud', 'facilitator'] as const, (c) => common(`category.${c}`)) },
  { key: 'action', heads: ['mesure', 'consigne', 'medida'], needed: true, options: choices(['locate', 'discreet_check', 'inquiry_check', 'specific_check', 'refuse', 'seize_document', 'arrest'] as const, (a) => common(`action.${a}`)) },
  { key: 'warnings', heads: ['danger', 'dangers', 'safety warnings', 'perigo', 'perigos'], options: warningChoices() },
  // A column headed "contact" is not taken unasked: it often holds the wanted person's own number.
  { key: 'whom_to_call', heads: ['qui appeler', 'service a appeler', 'a quem ligar'] },
  { key: 'offence', heads: ['motif', 'infraction', 'infracao'], needed: true },
  { key: 'legal_basis', heads: ['base legale', 'mandat', 'base legal'], needed: true },
  { key: 'case_reference', heads: ['dossier', 'reference', 'processo'], needed: true },
  { key: 'issued', heads: ['date', 'date de decision', 'emis le'], holds: 'date', needed: true, usual: ahead(0) },
  { key: 'review_by', heads: ['a revoir', 'revision'], holds: 'date', needed: true, usual: ahead(1) },
  { key: 'expires_at', heads: ['fin', 'expire', 'fim'], holds: 'date', needed: true, usual: ahead(3) },
]

/** What a field takes of a date; an instant stays as it is. */
const at = (date: string, day = instant) => (/^\d{4}-\d{2}-\d{2}$/.test(partial(date)) ? day(partial(date)) : date)

/** An entry from what a line says. */
function entryOf(s: Record<string, string>): { body: Input; photos: string[] } {
  const has = s as Record<'surname' | 'given' | 'full' | 'alias' | 'birth' | 'place' | 'nationalities' | 'passport' | 'issuer' | 'photo' | 'sex', string>
  const full = has.full || [has.given, has.surname].filter(Boolean).join(' ')
  const body = {
    category: s.category, action: s.action, offence: s.offence, legal_basis: s.legal_basis, case_reference: s.case_reference,
    issued: at(s.issued!), review_by: at(s.review_by!), expires_at: at(s.expires_at!, through),
    names: [...(full ? [{ kind: 'primary', full, ...(has.surname && { surname: has.surname }), ...(has.given && { given: has.given }) }] : []), ...several(has.alias).map((full) => ({ kind: 'alias', full }))],
    ...(has.birth && { births: [{ date: partial(has.birth), ...(has.place && { place: has.place }) }] }),
    ...((s.father || s.mother) && { parents: { ...(s.father && { father: s.father }), ...(s.mother && { mother: s.mother }) } }),
    ...(s.warnings && s.warnings !== 'none' && { warnings: several(s.warnings) }),
    ...(s.whom_to_call && { contact: s.whom_to_call }),
    ...(has.sex && { sex: has.sex }),
    nationalities: several(has.nationalities).map((c) => c.toUpperCase()),
    documents: passports(has.passport).map((number) => ({ type: 'passport', number, ...(has.issuer && { issuer: has.issuer.toUpperCase() }) })),
  }
  return { body: body as Input, photos: several(has.photo) }
}

/** A line of a JSON file, as `vigie import jsonl` takes it. */
function entryIn(value: Record<string, unknown>): { body: Input; photos: string[] } {
  const { photos, ...rest } = value as Record<string, unknown> & { photos?: string[] }
  for (const key of ['issued', 'review_by', 'expires_at']) if (typeof rest[key] === 'string') rest[key] = at(rest[key], key === 'expires_at' ? through : instant)
  return { body: rest as unknown as Input, photos: photos ?? [] }
}

/** Sends entries with the photos that their lines name. */
const post = (files: Map<string, File>, label: string): Post => async (batch, lines, ids, dry, key, signal) => {
  const made = await Promise.all(lines.map(async (l: Line, i) => {
    const photos = (l.photos ?? []).map((name) => files.get(fileOf(name))).filter((f) => f !== undefined)
    const faces = await Promise.all(photos.map(async (f) => ({ photo: { image: await base64(await shrink(f)) } })))
    return { line: l.line, id: ids[i]!, entry: { ...(l.body as Input), ...(faces.length && { faces }) } }
  }))
  return answer(api.POST('/v1/imports/{batch}/entries', {
    params: { path: { batch }, query: { dry_run: dry }, header: { 'Idempotency-Key': key } }, body: { label, lines: made }, signal,
  }))
}

/** Lists of wanted persons. */
export const entries: Kind = {
  name: 'entries', targets, make: entryOf, take: entryIn, post,
  undo: (batch, reason, key, signal) => answer(api.POST('/v1/imports/{batch}/undo', { params: { path: { batch }, header: { 'Idempotency-Key': key } }, body: { reason }, signal })),
}
