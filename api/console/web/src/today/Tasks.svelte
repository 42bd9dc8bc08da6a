<script lang="ts">
  import { Act, answer, api, Row, t, Tag } from '../office/kit'
  import StopRow from '../stop/Row.svelte'
  import type { Task } from './task'
  import { cluster } from './watch.svelte'

  let { tasks }: { tasks: Task[] } = $props()
  /** A row is known by where it leads, so that it does not turn into another task under the finger when more arrive. */
  const findKey = (i: number): string => `${tasks[i]?.href} ${tasks.slice(0, i).filter((task) => task.href === tasks[i]?.href).length}`

  async function skipStep(step: string, signal: AbortSignal) {
    const { items } = await answer(api.GET('/v1/settings', { signal }))
    const skipped = [items.find((one) => one.key === 'setup.skip')?.value, step].filter(Boolean).join(', ')
    return answer(api.PATCH('/v1/settings', { body: { values: { 'setup.skip': skipped } }, signal }))
  }
</script>

<ul class="rows">
  {#each tasks as { record, step, ...task }, i (record?.id ?? findKey(i))}
    {#if record}<li class="traveller"><div><StopRow of={record} />{#if task.title}<Tag tone="danger">{task.title}</Tag>{/if}</div></li>
    {:else if step}
      <Row {...task}>
        <Act label={t('today.skip')} title="{t('today.skip')} · {task.title}" look="quiet" help={t('today.skip.help')}
          send={({ signal }) => skipStep(step, signal)} done={() => cluster.look()} />
      </Row>
    {:else}<Row {...task} />{/if}
  {/each}
</ul>

<style>
  .rows > li.traveller > div { display: block; margin-inline: calc(-1 * var(--gap)); padding: 0; }
  .rows > :global(li:first-child) { border-top: 0; }
</style>
