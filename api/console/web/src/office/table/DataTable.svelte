<!-- The office's table: one search box, filters, the total, sorting, pages, and a selection with its actions. -->
<script lang="ts" generics="Row extends { id: string }, Filters extends Record<string, string>">
  import { ArrowDown, ArrowUp, ChevronsUpDown, SearchX } from 'lucide'
  import { onMount, type Snippet, tick } from 'svelte'
  import Empty from '../../ui/Empty.svelte'
  import Icon from '../../ui/Icon.svelte'
  import Note from '../../ui/Note.svelte'
  import { share } from '../faults'
  import Fault from '../parts/Fault.svelte'
  import Input from '../parts/Input.svelte'
  import Shown from '../parts/Shown.svelte'
  import { Reading } from '../read.svelte'
  import { number, t } from '../words'
  import Pager from './Pager.svelte'
  import { type Column, maxSelected, type Page, pageSize, type Place, type Query } from './place.svelte'

  type Props = {
    place: Place<Row, Filters>
    label: string
    searchLabel: string
    none: string
    columns: Column[]
    /** The order until the reader chooses one. */
    usualSort: string
    load: (query: Query) => Promise<Page<Row>>
    row: Snippet<[Row]>
    filters: Snippet
    /** Names a row that can be selected, and gives nothing for another. Without it the table has no selection. */
    nameSelectable?: ((row: Row) => string | undefined) | undefined
    actions?: Snippet
    /** Stands in the place of the actions while nothing is selected. */
    links?: Snippet
  }
  let { place, label, searchLabel, none, columns, usualSort, load, row, filters, nameSelectable, actions, links }: Props = $props()

  const sort = $derived(place.sort || usualSort)
  const page = new Reading(async (consistency) => {
    const { words, offset } = place
    const filters = { ...place.filters }
    return { ...(await load({ words, sort, offset, limit: pageSize, consistency })), offset, words, filters }
  })
  const everything = new Reading((consistency) => load({ words: place.words, sort, offset: 0, limit: maxSelected, consistency }))
  const total = $derived(page.value?.total ?? 0)
  const listSelectable = (rows: Row[] = []): Row[] => rows.filter((one) => nameSelectable?.(one))
  const selectable = $derived(listSelectable(page.value?.items))
  const isPageSelected = $derived(selectable.length > 0 && selectable.every((one) => place.isSelected(one)))
  const id = $props.id()
  share({ id, problem: () => page.problem })
  let section = $state<HTMLElement>()

  /** Reads the page again, or the last one if the list has shrunk below it. */
  export async function refresh(): Promise<void> {
    await page.look()
    if (page.problem) page.value = null // The rows before would pass for the answer.
    place.shown = page.value ?? undefined
    const isBeyond = page.value && !page.busy && place.offset > 0 && place.offset >= total
    if (isBeyond) await turn(Math.max(Math.ceil(total / pageSize) - 1, 0) * pageSize)
  }

  function turn(offset: number): Promise<void> {
    place.offset = offset
    section?.querySelector('.scroll')?.scrollTo({ top: 0 })
    return refresh()
  }

  function search(e?: Event): void {
    e?.preventDefault()
    place.words = place.typed.trim()
    if (!page.value?.items.length) page.forget() // "Nothing found" was the answer to other words.
    void turn(0)
  }

  function sortBy(column: string): void {
    place.sort = sort === column ? `-${column}` : column
    void turn(0)
  }

  async function selectAll(): Promise<void> {
    await everything.look()
    if (!everything.problem) place.select(listSelectable(everything.value?.items), true)
  }

  /** Gives the table what is left of the window, so that the filters and the pages stay in view. */
  function fitWindow(frame: HTMLElement): () => void {
    const findTop = () => Math.ceil(frame.getBoundingClientRect().top + scrollY)
    const fit = () => frame.style.setProperty('--room', `max(60vh, 100vh - ${findTop()}px - 3rem)`)
    const observer = new ResizeObserver(() => requestAnimationFrame(fit))
    observer.observe(document.body)
    return () => observer.disconnect()
  }

  const arrows = { ascending: ArrowUp, descending: ArrowDown, none: ChevronsUpDown }
  const findDirection = (column?: string) => (sort === column ? 'ascending' : sort === `-${column}` ? 'descending' : undefined)

  // A search that the node can't answer from names and cases waits for its index of all words.
  let isSlow = $state(false)
  $effect(() => {
    isSlow = false
    const timer = page.busy && place.words ? setTimeout(() => (isSlow = true), 3000) : undefined
    return () => clearTimeout(timer)
  })

  onMount(() => {
    place.reload = search
    return () => place.reload === search && (place.reload = undefined)
  })
  onMount(async () => {
    await refresh()
    await tick()
    const isTyping = document.activeElement?.matches('input, select, textarea')
    if (!isTyping) section?.querySelector<HTMLElement>(`[data-row="${place.opened}"] a`)?.focus()
    place.opened = ''
  })
</script>

<section class="data" bind:this={section} aria-busy={page.busy}>
  <form class="filters" role="search" aria-label={label} onsubmit={search}
    onchange={(e) => e.target instanceof HTMLSelectElement && search()}>
    <Input label={searchLabel} at="/words" type="search" maxlength={200} bind:value={place.typed}
      oninput={(e) => !e.currentTarget.value && place.words && search()} />
    {@render filters()}
    <button>{t('table.search')}</button>
  </form>
  <div class="tools">
    {#if place.selected.length}
      <strong role="status">{t('table.selected', { n: number(place.selected.length) })}</strong>
      {#if place.selected.length > maxSelected}{t('table.most', { n: maxSelected })}{:else}{@render actions?.()}{/if}
      {#if isPageSelected && total > Math.max(place.selected.length, pageSize) && total <= maxSelected}
        <button type="button" class="quiet" onclick={selectAll}>{t('table.select.all', { n: total })}</button>
      {/if}
      <button type="button" class="quiet" onclick={() => (place.selected = [])}>{t('table.clear')}</button>
    {:else}{@render links?.()}{/if}
    <span class="range" role="status">
      {#if page.value?.items.length}
        {const { offset, items } = $derived(page.value)}
        {t('table.range', { from: number(offset + 1), to: number(offset + items.length), total: number(total) })}
      {/if}
    </span>
    <Pager offset={place.offset} {total} {turn} />
  </div>
  <Fault of={everything.problem} />
  {#if isSlow}<Note tone="calm" role="status">{t('table.slow')}</Note>{/if}
  <Shown of={page}>
    {#snippet children({ items, incomplete })}
      {#if incomplete}<Note>{t('table.incomplete')}</Note>{/if}
      {#if items.length}
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <div class="scroll" role="region" aria-label={label} tabindex="0" {@attach fitWindow}>
          <table>
            <thead>
              <tr>
                {#if nameSelectable}
                  <td class="pick">
                    <input type="checkbox" aria-label={t('table.select.page')} checked={isPageSelected} disabled={!selectable.length}
                      onchange={(e) => place.select(selectable, e.currentTarget.checked)} />
                  </td>
                {/if}
                {#each columns as { head, sort: column } (head)}
                  <th scope="col" aria-sort={column ? findDirection(column) : undefined}>
                    {#if column}
                      {const direction = $derived(findDirection(column))}
                      <button type="button" onclick={() => sortBy(column)}>{head}<Icon of={arrows[direction ?? 'none']} /></button>
                    {:else}{head}{/if}
                  </th>
                {/each}
              </tr>
            </thead>
            <tbody>
              {#each items as one (one.id)}
                <tr data-row={one.id} class={{ selected: place.isSelected(one) }} onfocusin={() => (place.opened = one.id)}>
                  {#if nameSelectable}
                    {const name = $derived(nameSelectable(one))}
                    <td class="pick">
                      {#if name}
                        <input type="checkbox" aria-label={t('table.select', { name })} checked={place.isSelected(one)}
                          onchange={(e) => place.select([one], e.currentTarget.checked)} />
                      {/if}
                    </td>
                  {/if}
                  {@render row(one)}
                </tr>
              {/each}
            </tbody>
          </table>
        </div>
      {:else}
        <div class="panel" role="status"><Empty icon={SearchX}><p>{none}</p></Empty></div>
      {/if}
    {/snippet}
  </Shown>
</section>

<style>
  .filters, .tools { display: flex; flex-wrap: wrap; gap: .3rem var(--gap); align-items: end; }
  .filters :global(.field) { flex: 1 1 8rem; min-width: 0; margin: 0; }
  .filters :global(.field:first-child) { flex: 2 1 13rem; }
  .filters :global(.field > label) { margin: 0; color: var(--soft); font-size: var(--text-small); }
  .tools { align-items: center; min-height: calc(var(--control) + var(--gap)); }
  .tools :global(button:disabled) { opacity: .35; cursor: default; }
  .range { margin-inline-start: auto; color: var(--soft); }
  thead th { padding-block: 0; white-space: nowrap; }
  thead button { gap: .2rem; min-width: 44px; padding: 0; border: 0; background: none; color: inherit; justify-content: start; }
  thead th[aria-sort] { color: var(--ink); }
  .pick { width: 2.4rem; }
  .pick input { display: block; width: 24px; height: 24px; min-height: 0; margin: 0; accent-color: var(--main); }
  .selected { background: var(--calm-back); }
</style>
