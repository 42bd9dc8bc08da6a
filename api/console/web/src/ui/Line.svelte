<!-- One fact behind an icon, in the place that it concerns. With a tone it stands out as a note. -->
<script lang="ts">
  import type { IconNode } from 'lucide'
  import type { Snippet } from 'svelte'
  import Icon from './Icon.svelte'
  import type { Tone } from './tone'

  let { tone, icon, children }: { tone?: Tone; icon?: IconNode; children: Snippet } = $props()
</script>

<span class={tone ? 'note' : 'fact'} data-tone={tone}><Icon of={icon} /><span>{@render children()}</span></span>
