<!-- A word or two beside a name. -->
<script lang="ts">
  import type { IconNode } from 'lucide'
  import type { Snippet } from 'svelte'
  import Icon from './Icon.svelte'
  import type { Tone } from './tone'

  let { tone = 'calm', icon, children }: { tone?: Tone; icon?: IconNode; children: Snippet } = $props()
</script>

<span class="mark" data-tone={tone}>{#if icon}<Icon of={icon} />{/if}<span>{@render children()}</span></span>
