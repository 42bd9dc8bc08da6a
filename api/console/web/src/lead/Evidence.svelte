<!-- What speaks for and against a lead, in the node's words. -->
<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { advice, colon } from '../lib/words.svelte'

  // doubts is what disagrees or decides nothing. gist adds a face that agrees, and rest is all else.
  type Props = { persons?: (Schemas['PersonEvidence'] | undefined)[]; part?: 'doubts' | 'gist' | 'rest' }
  let { persons = [], part = 'gist' }: Props = $props()
  const signs: Record<string, string> = { against: '≠', for: '≈' }

  function isShown({ side, kinds }: Schemas['EvidenceLine']): boolean {
    const isDoubt = side !== 'for' && side !== 'not_compared'
    const isGist = isDoubt || (side === 'for' && kinds?.[0] === 'face')
    return { doubts: isDoubt, gist: isGist, rest: !isGist }[part]
  }
</script>

{#each persons as person, i (i)}
  {#each person?.lines.filter(isShown) ?? [] as { side, text }, j (j)}
    <span class="evidence-line" data-side={side}>
      <span aria-hidden="true">{signs[side] ?? '?'}</span>
      {#if person?.name}<bdi>{person.name}</bdi>{colon()}{/if}{advice(text)}
    </span>
  {/each}
{/each}
