<!-- The steps of a task, and the one that is reached. On a phone only that one shows its name. -->
<script lang="ts">
  import { Check } from 'lucide'
  import Icon from './Icon.svelte'

  // reached counts from 0, and equals the number of steps once all are done. done is the word that readers hear after such a step.
  let { steps, reached, label, done }: { steps: string[]; reached: number; label: string; done: string } = $props()
</script>

<ol aria-label={label}>
  {#each steps as step, i (i)}
    <li class={{ done: i < reached, named: i === Math.min(reached, steps.length - 1) }} aria-current={i === reached ? 'step' : undefined}>
      <b aria-hidden="true">{#if i < reached}<Icon of={Check} />{:else}{i + 1}{/if}</b>
      <span>{step}{#if i < reached}<span class="unseen">, {done}</span>{/if}</span>
    </li>
  {/each}
</ol>

<style>
  ol, li { display: flex; align-items: center; gap: var(--gap); }
  ol { margin: 0; padding: 0; list-style: none; color: var(--soft); font-size: var(--text-small); font-weight: 600; }
  li { position: relative; white-space: nowrap; }
  li:not(:last-child) { flex: auto; }
  li:not(:last-child)::after { content: ''; flex: 1; border-top: 2px solid var(--rule); }
  b { display: grid; flex: none; place-items: center; width: 1.5rem; height: 1.5rem; border: 2px solid var(--line); border-radius: 50%; }
  b { font-size: .75rem; line-height: 1; }
  .done b { border-color: transparent; background: var(--calm-back); color: var(--main); }
  li.done::after { border-color: var(--main); }
  [aria-current] { color: var(--main); }
  [aria-current] b { border-color: var(--main); background: var(--main); color: var(--on-main); }
  @media (max-width: 36rem) {
    ol, li { gap: .25rem; }
    .named { line-height: 1; white-space: normal; }
    li:not(.named) > span { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
  }
</style>
