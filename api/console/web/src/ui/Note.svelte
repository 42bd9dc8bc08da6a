<!-- What somebody should know at this place of an office page: something to look into, a danger, or that all is in order. -->
<script lang="ts">
  import { Check, Info, TriangleAlert } from 'lucide'
  import type { Snippet } from 'svelte'
  import Icon from './Icon.svelte'

  type Props = { tone?: 'warn' | 'danger' | 'good' | 'calm'; role?: 'alert' | 'status' | undefined; children: Snippet }
  let { tone = 'warn', role, children }: Props = $props()
  const icons = { warn: TriangleAlert, danger: TriangleAlert, good: Check, calm: Info }
</script>

<div class={['notice', { problem: tone === 'warn', fine: tone === 'good' }]} data-tone={tone} {role}>
  <Icon of={icons[tone]} />
  <div>{@render children()}</div>
</div>
