<script lang="ts">
  import { session } from '../account/session.svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import Ask from '../office/parts/Ask.svelte'
  import Shown from '../office/parts/Shown.svelte'
  import { Reading } from '../office/read.svelte'
  import { Sending } from '../office/send.svelte'
  import { day, t } from '../office/words'
  import { t as second } from '../stop/words'
  import Note from '../ui/Note.svelte'
  import { describePlace } from './stops'

  // The travellers whom an entry no longer stops.
  let { id }: { id: string } = $props()
  const list = new Reading<Schemas['ClearanceList']>(() => answer(api.GET('/v1/clearances', { params: { query: { entry_id: id } } })))
  const sending = new Sending()
  let chosen = $state.raw<Schemas['ListedClearance']>()
  let revoked = $state<string[]>([])
  void list.look()

  async function revoke(adjudication: string, reason: string) {
    await sending.run([adjudication, reason], async (key, signal) => {
      const params = { path: { adjudication }, header: { 'Idempotency-Key': key } }
      await answer(api.POST('/v1/adjudications/{adjudication}/clearance/withdraw', { params, body: { reason }, signal }))
      revoked.push(adjudication)
    })
    return revoked.includes(adjudication)
  }
</script>

{#if list.problem || list.value?.items.length}
  <section class="panel" aria-labelledby="clearances">
    <h2 id="clearances">{t('cleared.title')}</h2>
    <Shown of={list}>
      {#snippet children({ items })}
        {#each items as one (one.id)}
          <div class="top">
            <div>
              <p><strong>{t('cleared.until', { day: day(one.until) })}</strong> · {describePlace(one)}{one.by ? ` · ${one.by}` : ''}</p>
              {#if one.reason}<p class="hint"><bdi>{one.reason}</bdi></p>{/if}
              {#if one.misused_identity}<p class="mark">{second('clear.misused')}</p>{/if}
              {#if one.barred}<p class="mark">{second('clear.barred')}</p>{/if}
              {#if one.unconfirmed}<p class="mark">{second('clear.unconfirmed')}</p>{/if}
            </div>
            {#if revoked.includes(one.id)}
              <Note tone="good" role="status">{t(one.partner ? 'cleared.asked' : 'cleared.revoked')}</Note>
            {:else if session.may('verdicts.decide')}
              <button type="button" onclick={() => (chosen = one)}>{t('cleared.revoke')}</button>
            {/if}
          </div>
        {/each}
      {/snippet}
    </Shown>
  </section>
{/if}
{#if chosen}
  {@const record = chosen.id}
  <Ask title={t('cleared.ask')} go={t('cleared.revoke')} {sending} submit={(reason) => revoke(record, reason)}
    close={() => (chosen = undefined)} reason={t('reason')} hint={second('clear.reason.hint')}>
    <p>{t('cleared.help')}</p>
  </Ask>
{/if}
