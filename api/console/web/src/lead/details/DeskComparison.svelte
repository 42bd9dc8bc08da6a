<!-- What was entered at the desk beside a listed person. It shows of the entry only what the lead does. -->
<script lang="ts">
  import { traveller } from '../../desk/traveller.svelte'
  import { descriptionKeys } from '../../lib/description'
  import { advice, country, date, type Schemas, word, wordBirths } from '../../shell/kit'
  import ComparisonTable, { type ComparedRow, readAgreement } from './ComparisonTable.svelte'
  import { t } from './words'

  type Kind = Schemas['EvidenceKind']
  let { warrants }: { warrants: Schemas['Candidate'][] } = $props()
  const kinds: Kind[] = ['face', 'name', 'birth', 'birth_place', 'document', 'nationality', 'sex', 'parents']
  const keep = (values: (string | undefined)[]) => [...new Set(values)].filter((value): value is string => !!value?.trim())
  const zone = $derived(traveller.answer?.lead.mrz)
  const shown: Partial<Record<Kind, (string | undefined)[]>> = $derived({
    name: [[zone?.surname, zone?.given].join(' '), traveller.form.name],
    birth: [date(traveller.form.birth || (zone?.birth?.date ?? ''))],
    birth_place: [traveller.form.place],
    document: [zone?.number, traveller.form.number],
    nationality: [country(traveller.form.nationality.toUpperCase() || (zone?.nationality ?? ''))],
    sex: [word('papers.sex', traveller.form.sex || (zone?.sex ?? ''))],
    parents: [traveller.form.father, traveller.form.mother],
  })
  const listed: Partial<Record<Kind, (string | undefined)[]>> = $derived({
    name: warrants.map((one) => one.names[0]?.full),
    birth: warrants.flatMap((one) => wordBirths(one.births)),
    birth_place: warrants.flatMap((one) => one.births.map((birth) => birth.place)),
    parents: warrants.flatMap((one) => [one.parents?.father, one.parents?.mother]),
  })

  function makeRow(kind: Kind): ComparedRow[] {
    // Where a kind stands on several sides, the one that speaks for the traveller is shown.
    const { lines: all = [], notes = [] } = warrants[0]?.person ?? {}
    const lines = all.filter((line) => line.kinds?.includes(kind))
    const line = lines.find(({ side }) => side === 'against') ?? lines[0]
    const agreement = readAgreement(line)
    const row = { label: t(`kind.${kind}`), agreement, traveller: keep(shown[kind] ?? []), entry: keep(listed[kind] ?? []) }
    if (agreement === 'unknown') return kind === 'name' || kind === 'birth' ? [row] : []
    const note = notes.find((one) => one.kind === kind)
    return [kind === 'face' ? { ...row, remark: advice(line!.text) } : { ...row, note: note && advice(note.text) }]
  }

  // Only a person can compare these.
  const described = $derived(descriptionKeys.map((key): ComparedRow => ({
    label: t(`column.${key}`), isDescription: true, agreement: 'unknown', entry: keep(warrants.map((one) => one[key])),
  })).filter((row) => row.entry?.length))
</script>

<ComparisonTable rows={[...kinds.flatMap(makeRow), ...described]} />
