<!-- Invites a new machine for an edge post, after saying what that loses. -->
<script lang="ts">
  import { answer, api, type Schemas } from '../../lib/api'
  import { moment } from '../../lib/words.svelte'
  import { once } from '../once.svelte'
  import Ask from '../parts/Ask.svelte'
  import Input from '../parts/Input.svelte'
  import { Sending } from '../send.svelte'
  import { t as common } from '../words'
  import { readAddresses } from './invitation'
  import { t } from './words'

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

<Ask title={t('successor.of', { name: post.name })} go={common('post.invite')} {sending} submit={invite} {close}>
  <p>{t('successor.keeps')}</p>
  <p>{t('successor.loses')}</p>
  {#if post.asked_at}<p>{t('successor.contact', { at: moment(post.asked_at) })}</p>{/if}
  {#if post.report?.unsent}<p>{t('successor.unsent', { count: post.report.unsent })}</p>{/if}
  <p>{t('successor.stolen')}</p>
  <Input label={common('country.addresses')} at="/addresses" rows={2} bind:value={addresses} hint={t('successor.addresses')} />
</Ask>
