<!-- A list that the node gives in parts. Each further part is added to what was read. -->
<script lang="ts" generics="Page extends { items: unknown[]; next?: string }">
  import type { Snippet } from 'svelte'
  import { Reading, Shown, t } from '../../office/kit'

  let { read, children: list }: { read: (cursor?: string) => Promise<Page>; children: Snippet<[Page]> } = $props()
  const pages: Reading<Page> = new Reading(async () => {
    const before = pages.value
    const page = await read(before?.next)
    return { ...page, items: [...(before?.items ?? []), ...page.items] }
  })
  void pages.look()
</script>

<Shown of={pages}>
  {#snippet children(page)}
    {@render list(page)}
    {#if page.next}<button type="button" aria-disabled={pages.busy} onclick={() => pages.look()}>{t('more')}</button>{/if}
  {/snippet}
</Shown>
