<!-- What speaks for and against a lead, in the node's words. What speaks for the traveller is yellow. -->
<script lang="ts">
  import { CircleQuestionMark, Equal, EqualNot, type IconNode } from 'lucide'
  import type { Schemas } from '../lib/api'
  import { advice, colon } from '../lib/words.svelte'
  import Line from '../ui/Line.svelte'

  // doubts is what disagrees or decides nothing. gist adds a face that agrees, and rest is all else.
  // remarks is what concerns no single kind of evidence, and so has no row in a comparison.
  type Props = { persons?: (Schemas['PersonEvidence'] | undefined)[]; part?: 'doubts' | 'gist' | 'rest' | 'remarks' }
  let { persons = [], part = 'gist' }: Props = $props()
  const icons: Record<string, IconNode> = { against: EqualNot, for: Equal }

  function isShown({ side, kinds }: Schemas['EvidenceLine']): boolean {
    const isDoubt = side !== 'for' && side !== 'not_compared'
    const isGist = isDoubt || (side === 'for' && kinds?.[0] === 'face')
    return { doubts: isDoubt, gist: isGist, rest: !isGist, remarks: isDoubt && !kinds?.length }[part]
  }
</script>

{#each persons as person, i (i)}
  {#each person?.lines.filter(isShown) ?? [] as { side, text }, j (j)}
    <Line tone={side === 'against' ? 'favour' : undefined} icon={icons[side] ?? CircleQuestionMark}>
      {#if person?.name}<bdi>{person.name}</bdi>{colon()}{/if}{advice(text)}
    </Line>
  {/each}
{/each}
