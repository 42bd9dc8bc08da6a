<!-- Invites a new machine for an edge post, after saying what that loses. -->
<script lang="ts">
  import { answer, api, type Schemas } from '../lib/api'
  import { moment } from '../lib/words.svelte'
  import { once } from '../office/once.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import Input from '../office/parts/Input.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'
  import { readAddresses } from './invitation'

  let { post, close }: { post: Schemas['EdgePost']; close: () => void } = $props()
  const sending = new Sending()
  let addresses = $state('')

  async function invite() {
    const body = { name: post.name, replace: true, ...readAddresses(addresses) }
    const got = await sending.run(body, (_, signal) => answer(api.POST('/v1/edge-posts', { body, signal })))
    if (got) once.invitation = got
    return !!got
  }
</script>

<Ask title={t('successor.of', { name: post.name })} go={t('post.invite')} {sending} submit={invite} {close}>
  <p>{t('successor.keeps')}</p>
  <p>{t('successor.loses')}</p>
  {#if post.asked_at}<p>{t('successor.contact', { at: moment(post.asked_at) })}</p>{/if}
  {#if post.report?.unsent}<p>{t('successor.unsent', { count: post.report.unsent })}</p>{/if}
  <p>{t('successor.stolen')}</p>
  <Input label={t('country.addresses')} at="/addresses" rows={2} bind:value={addresses} hint={t('successor.addresses')} />
</Ask>
