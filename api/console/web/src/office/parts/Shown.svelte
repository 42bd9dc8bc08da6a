<script lang="ts" generics="T">
  import { type Snippet, untrack } from 'svelte'
  import { age, session, Unreachable } from '../../shell/kit'
  import Note from '../../ui/Note.svelte'
  import type { Reading } from '../read.svelte'
  import { t } from '../words'
  import Fault from './Fault.svelte'

  let { of, children }: { of: Reading<T>; children: Snippet<[T]> } = $props()

  // What could not be read while the link was down is read when it is back.
  $effect(() => {
    if (session.reachable && untrack(() => of.problem instanceof Unreachable)) void of.look()
  })
</script>

{#if of.problem}
  <Fault of={of.problem} />
  <button type="button" onclick={() => of.look()}>{t('problem.again')}</button>
{/if}
{#if of.own}<Note>{t('read.own', { age: age(session.me?.stamp.age_ms ?? 0) })}</Note>{/if}
{#if of.value !== null}
  {@render children(of.value)}
{:else if of.busy}
  <p class="unseen" role="status">{t('read.busy')}</p>
  <div class="placeholder"></div>
{/if}
