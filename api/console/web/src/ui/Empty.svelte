<!-- Says what will appear on an empty screen. -->
<script lang="ts">
  import type { IconNode } from 'lucide'
  import type { Snippet } from 'svelte'
  import Icon from './Icon.svelte'

  let { icon, children }: { icon: IconNode; children: Snippet } = $props()
</script>

<div class="empty"><Icon of={icon} />{@render children()}</div>
