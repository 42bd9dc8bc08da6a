<script lang="ts">
  import { EyeOff } from 'lucide'
  import { ActionMenu, answer, api, Fault, Row, Sending, t, Tag } from '../office/kit'
  import StopRow from '../stop/Row.svelte'
  import type { Task } from './task'
  import { cluster } from './watch.svelte'

  let { tasks }: { tasks: Task[] } = $props()
  /** A row is known by where it leads, so that it does not turn into another task under the finger when more arrive. */
  const findKey = (i: number): string => `${tasks[i]?.href} ${tasks.slice(0, i).filter((task) => task.href === tasks[i]?.href).length}`

  const sending = new Sending()

  async function skipStep(step: string) {
    await sending.run(step, async (_, signal) => {
      const { items } = await answer(api.GET('/v1/settings', { signal }))
      const skipped = [items.find((one) => one.key === 'setup.skip')?.value, step].filter(Boolean).join(', ')
      await answer(api.PATCH('/v1/settings', { body: { values: { 'setup.skip': skipped } }, signal }))
    })
    await cluster.look()
  }
</script>

<Fault of={sending.problem} />
<ul class="rows">
  {#each tasks as { record, step, ...task }, i (record?.id ?? findKey(i))}
    {#if record}<li class="traveller"><div><StopRow of={record} />{#if task.title}<Tag tone="danger">{task.title}</Tag>{/if}</div></li>
    {:else if step}
      {const skip = $derived({ label: t('today.skip'), icon: EyeOff, cost: t('today.skip.help'), run: () => void skipStep(step) })}
      <Row {...task} note=""><ActionMenu label="{t('actions')} · {task.title}" items={[skip]} /></Row>
    {:else}<Row {...task} />{/if}
  {/each}
</ul>

<style>
  .rows > li.traveller > div { display: block; margin-inline: calc(-1 * var(--gap)); padding: 0; }
  .rows > :global(li:first-child) { border-top: 0; }
</style>
