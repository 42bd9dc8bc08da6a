<!-- A button, and the question that says what its act does and costs. -->
<script lang="ts" generics="T">
  import type { Snippet } from 'svelte'
  import type { Schemas } from '../../lib/api'
  import Row from '../../ui/Row.svelte'
  import Cost from '../Cost.svelte'
  import { Sending } from '../send.svelte'
  import { t } from '../words'
  import Ask from './Ask.svelte'

  type Props = {
    label: string
    /** The act with its object, where the label alone does not name it. */
    title?: string
    /** The question's own button, if it differs from the label. */
    go?: string
    /** A row stands in a `<ul class="rows">`, with the help beside its button. */
    look?: 'main' | 'quiet' | 'row'
    help?: string
    cost?: Schemas['PlannedChange']
    asksReason?: boolean
    /** What is sent. Another body is another request, with its own Idempotency-Key. */
    body?: unknown
    /** Fills the form before it is shown. */
    prepare?: () => void
    /** False holds the request back, and so does a text, which is shown as the problem. */
    check?: () => Promise<boolean | string>
    send: (call: { header: { 'Idempotency-Key': string }; signal: AbortSignal; reason: string }) => Promise<T>
    done: (result: T) => unknown
    failed?: () => unknown
    /** With this there is no button: a menu has opened the question. */
    close?: () => void
    children?: Snippet
  }
  let { label, title = label, go = label, look, help, cost, asksReason, body, prepare, check, send, done, failed, close, children }: Props =
    $props()
  const sending = new Sending()
  let isAsking = $state(false)

  function open() {
    prepare?.()
    isAsking = true
  }
  async function submit(reason: string): Promise<boolean> {
    const verdict = (await check?.()) ?? true
    if (typeof verdict === 'string') sending.problem = verdict
    if (verdict !== true) return false
    const sent = await sending.run([title, body, reason], async (key, signal) =>
      ({ result: await send({ header: { 'Idempotency-Key': key }, signal, reason }) }))
    void (sent ? done(sent.result) : failed?.())
    return !!sent
  }
</script>

{#snippet act()}
  {#if !close}
    <button type="button" class={{ main: look === 'main', quiet: look === 'quiet' }} aria-label={title}
      onclick={open}>{label}</button>
  {/if}
  {#if isAsking || close}
    <Ask {title} {go} {sending} {submit} close={close ?? (() => (isAsking = false))} reason={asksReason ? t('reason') : undefined}
      hint={t('reason.hint')}>
      {#if help}<p>{help}</p>{/if}
      {#if cost}<Cost change={cost} />{/if}
      {@render children?.()}
    </Ask>
  {/if}
{/snippet}

{#if look === 'row'}<Row {title} note={help} children={act} />{:else}{@render act()}{/if}
