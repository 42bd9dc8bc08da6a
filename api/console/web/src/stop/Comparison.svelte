<script lang="ts">
  import ComparisonTable, { type ComparedRow } from '../lead/details/ComparisonTable.svelte'
  import type { Schemas } from '../lib/api'
  import { advice } from '../lib/words.svelte'
  import { formatValue, labels, type Row } from './comparison'
  import { t } from './words'

  let { rows, face }: { rows: Row[]; face?: Schemas['EvidenceLine'] } = $props()
  const ranks = { different: 0, similar: 1, same: 2, unknown: 3 }
  const faceAgreements: Record<string, ComparedRow['agreement']> = { for: 'same', against: 'different' }

  function convertRow({ field, agreement, stated, traveller, entry }: Row): ComparedRow {
    const format = (values: string[] = []) => values.map((value) => formatValue(field, value))
    return { label: t(labels[field]), agreement, stated, traveller: format(traveller), entry: format(entry) }
  }
  const shown: ComparedRow[] = $derived([
    ...(face ? [{ label: t('sides.face'), agreement: faceAgreements[face.side] ?? 'undecided', remark: advice(face.text) }] : []),
    ...[...rows].sort((a, b) => ranks[a.agreement] - ranks[b.agreement]).map(convertRow),
  ])
</script>

<ComparisonTable rows={shown} />
