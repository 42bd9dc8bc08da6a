<script lang="ts">
  import { session } from '../account/session.svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import { moment } from '../lib/words.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'

  let { state: s, by, changed }: { state: Schemas['FaceSearch'] | undefined; by: string; changed: () => Promise<void> } = $props()
  const sending = new Sending()
  let asking = $state(false)
  // Without any decision it is on.
  const on = $derived(!s || s.on === true)

  async function turn(reason: string) {
    const body = { on: !on, reason }
    const got = await sending.run(body, async (_, signal) => (await answer(api.PUT('/v1/face-search', { body, signal }))) ?? true)
    if (got) void changed()
    return !!got
  }
</script>

<p class={on ? 'fine' : 'problem'}><span aria-hidden="true">{on ? '✓' : '▲'}</span> {t(on ? 'faces.on' : 'faces.off')}</p>
{#if s?.since}<p class="hint">{t('faces.since', { at: moment(s.since), by, reason: s.reason ?? '' })}</p>{/if}
{#if session.may('cluster.manage')}<button type="button" onclick={() => (asking = true)}>{t(on ? 'faces.stop' : 'faces.start')}</button>{/if}
{#if asking}
  <Ask title={t(on ? 'faces.stop.title' : 'faces.start')} go={t(on ? 'faces.stop' : 'faces.start')} {sending} submit={turn} close={() => (asking = false)} reason={t('reason')} hint={t('reason.hint')}>
    <p>{t(on ? 'faces.stop.help' : 'faces.start.help')}</p>
  </Ask>
{/if}
