<script lang="ts">
  import { answer, api, type Schemas } from '../../lib/api'
  import { moment } from '../../lib/words.svelte'
  import Ask from '../../office/parts/Ask.svelte'
  import Input from '../../office/parts/Input.svelte'
  import Shown from '../../office/parts/Shown.svelte'
  import Table from '../../office/parts/Table.svelte'
  import { Reading } from '../../office/read.svelte'
  import { Sending } from '../../office/send.svelte'
  import { t } from '../../office/words'

  /** Entries of persons who do not exist: whoever comes upon one was looking through the list. */
  const list = new Reading<Schemas['CanaryList']>(() => answer(api.GET('/v1/canaries')))
  const sending = new Sending()
  let asking = $state(false)
  let dropping = $state('')
  let entry = $state('')
  void list.look()

  async function mark(reason: string) {
    const body = { entry_id: dropping || entry.trim(), reason, drop: !!dropping }
    const got = await sending.run(body, (key, signal) => answer(api.POST('/v1/canaries', { params: { header: { 'Idempotency-Key': key } }, body, signal })))
    if (got) void list.look()
    return !!got
  }
</script>

<div class="top">
  <p>{t('canaries.help')}</p>
  <button type="button" class="main" onclick={() => (asking = true)}>{t('canary.add')}</button>
</div>
<Shown of={list}>
  {#snippet children(l)}
    <Table label={t('canaries.title')} heads={[t('entry.title'), t('reason'), t('audit.who'), t('audit.time'), t('actions')]} rows={l.items} key={(c) => c.entry_id} none={t('canaries.none')}>
      {#snippet row(c)}
        <th scope="row"><span class="id">{c.entry_id}</span></th>
        <td><bdi>{c.reason}</bdi></td>
        <td>{c.by_name ?? c.by}</td>
        <td>{moment(c.at)}</td>
        <td class="act"><button type="button" class="quiet" onclick={() => (dropping = c.entry_id)}>{t('canary.drop')}</button></td>
      {/snippet}
    </Table>
  {/snippet}
</Shown>
{#if asking || dropping}
  <Ask title={t(dropping ? 'canary.drop' : 'canary.add')} go={t(dropping ? 'canary.drop' : 'canary.add')} {sending} submit={mark} close={() => ((asking = false), (dropping = ''))} reason={t('reason')} hint={t('reason.hint')}>
    {#if !dropping}<Input label={t('canary.entry')} at="/entry_id" bind:value={entry} maxlength={44} spellcheck="false" hint={t('canary.entry.hint')} />{/if}
  </Ask>
{/if}
