<!-- The tabs of a page. Each has an address, so that a task can lead to it. An unknown one shows the first tab. -->
<script lang="ts" generics="Key extends string">
  import type { Snippet } from 'svelte'
  import Tabs from '../../ui/Tabs.svelte'

  type Props = { label: string; tabs: [Key, string][]; asked: string; address: (key: Key) => string; children: Snippet<[Key]> }
  let { label, tabs, asked, address, children: panel }: Props = $props()
  const shown = $derived((tabs.find(([key]) => key === asked) ?? tabs[0]!)[0])
</script>

<Tabs {label} {shown} tabs={tabs.map(([key, label]) => ({ key, label }))} choose={(key) => location.replace(address(key))}>
  {@render panel(shown)}
</Tabs>
