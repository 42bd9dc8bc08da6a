<script lang="ts">
  import { Row, Tag } from '../office/kit'
  import StopRow from '../stop/Row.svelte'
  import type { Task } from './task'

  let { tasks }: { tasks: Task[] } = $props()
  /** A row is known by where it leads, so that it does not turn into another task under the finger when more arrive. */
  const findKey = (i: number): string => `${tasks[i]?.href} ${tasks.slice(0, i).filter((task) => task.href === tasks[i]?.href).length}`
</script>

<ul class="rows">
  {#each tasks as { record, ...task }, i (record?.id ?? findKey(i))}
    {#if record}<li class="traveller"><div><StopRow of={record} />{#if task.title}<Tag tone="danger">{task.title}</Tag>{/if}</div></li>
    {:else}<Row {...task} />{/if}
  {/each}
</ul>

<style>
  .rows > li.traveller > div { display: block; margin-inline: calc(-1 * var(--gap)); padding: 0; }
  .rows > :global(li:first-child) { border-top: 0; }
</style>
