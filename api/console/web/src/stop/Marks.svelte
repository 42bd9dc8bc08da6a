<!-- The marks of a stop, for a view that shows it without its page. -->
<script lang="ts">
  import { advice, Line, type Schemas } from '../shell/kit'

  let { of = [] }: { of?: Schemas['StopWarning'][] | undefined } = $props()
</script>

{#each of as { text }, i (i)}<Line tone="warn">{advice(text)}</Line>{/each}
