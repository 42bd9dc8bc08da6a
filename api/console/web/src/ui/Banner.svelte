<!-- The one banner of a screen: the answer, the order or the task. An order gives its own tone. -->
<script lang="ts">
  import type { IconNode } from 'lucide'
  import type { Snippet } from 'svelte'
  import Icon from './Icon.svelte'
  import type { Tone } from './tone'

  // kind is a class that names the banner. With isAlert, readers announce it.
  type Props = { icon?: IconNode; tone?: Tone; order?: string; kind?: string; isAlert?: boolean; children: Snippet }
  let { icon, tone, order, kind = '', isAlert = false, children }: Props = $props()
</script>

<div class="outcome {kind}" data-tone={order ? undefined : tone} data-order={order} role={isAlert ? 'alert' : undefined}>
  <Icon of={icon} />
  <div>{@render children()}</div>
</div>
