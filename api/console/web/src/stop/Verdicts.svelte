<!-- The buttons of the verdicts that would change a record. They look alike, so that the screen suggests none. -->
<script lang="ts">
  import { CircleQuestionMark, Equal, EqualNot, RotateCcw } from 'lucide'
  import { verdicts } from '../lead/verdict.svelte'
  import { Icon, type Schemas } from '../shell/kit'
  import { nameAnswer } from './names'
  import { listVerdicts } from './offers'
  import type { Opened } from './record.svelte'

  let { one, record }: { one: Opened; record: Schemas['Adjudication'] } = $props()
  const icons = { possible: RotateCcw, confirmed: Equal, not_same_person: EqualNot, inconclusive: CircleQuestionMark }
  const offered = $derived(listVerdicts(record))

  function chooseByKey(e: KeyboardEvent) {
    const verdict = verdicts[Number(/^Digit([1-4])$/.exec(e.code)?.[1]) - 1]
    if (!e.altKey || e.ctrlKey || e.metaKey || !verdict || !offered.includes(verdict)) return
    e.preventDefault()
    one.chooseVerdict(verdict)
  }
</script>

<svelte:window onkeydown={chooseByKey} />

{#each offered as verdict (verdict)}
  {const key = $derived(`Alt+${verdicts.indexOf(verdict) + 1}`)}
  <button type="button" aria-pressed={one.verdict.verdict === verdict} aria-disabled={one.verdict.sending} aria-keyshortcuts={key}
    title={key} onclick={() => one.chooseVerdict(verdict)}>
    <Icon of={icons[verdict]} />{nameAnswer(verdict, record)}
  </button>
{/each}
