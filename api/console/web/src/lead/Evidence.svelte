<!-- What speaks for and against a lead, in the node's words. What speaks for the traveller is yellow. -->
<script lang="ts">
  import { CircleQuestionMark, Equal, EqualApproximately, EqualNot, type IconNode } from 'lucide'
  import type { Schemas } from '../lib/api'
  import { advice, colon } from '../lib/words.svelte'
  import Line from '../ui/Line.svelte'

  // doubts is what disagrees or decides nothing. gist adds what agrees, and rest is all but the doubts and a face.
  // remarks is what concerns no single kind of evidence, and so has no row in a comparison.
  type Props = { persons?: (Schemas['PersonEvidence'] | undefined)[]; part?: 'doubts' | 'gist' | 'rest' | 'remarks' }
  let { persons = [], part = 'gist' }: Props = $props()
  const icons: Record<string, IconNode> = { against: EqualNot, for: Equal, similar: EqualApproximately }

  function isShown({ side, kinds }: Schemas['EvidenceLine']): boolean {
    const isDoubt = side !== 'for' && side !== 'not_compared'
    const isFace = side === 'for' && kinds?.[0] === 'face'
    return { doubts: isDoubt, gist: side !== 'not_compared', rest: !isDoubt && !isFace, remarks: isDoubt && !kinds?.length }[part]
  }
</script>

{#each persons as person, i (i)}
  {#each person?.lines.filter(isShown) ?? [] as { side, agreement = side, text }, j (j)}
    <Line tone={side === 'against' ? 'favour' : undefined} icon={icons[agreement] ?? icons[side] ?? CircleQuestionMark}>
      {#if person?.name}<bdi>{person.name}</bdi>{colon()}{/if}{advice(text)}
    </Line>
  {/each}
{/each}
