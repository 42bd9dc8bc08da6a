<!-- Invites a new edge post, or a new machine for one, after saying what that loses. -->
<script lang="ts">
  import { Act, answer, api, Input, moment, type Schemas, t } from '../office/kit'
  import { once } from '../office/once.svelte'

  let { post, changed }: { post?: Schemas['EdgePost']; changed: () => unknown } = $props()
  let name = $state('')
  let phone = $state('')
  let typed = $state('')
  const addresses = $derived(typed.split(/[\s,;]+/).filter(Boolean))
  const body = $derived({
    ...(post ? { name: post.name, replace: true } : { name: name.trim().toLowerCase(), phone: phone.trim() }),
    // Without any, the node takes those of the voters.
    addresses: addresses.length ? addresses : undefined,
  })

  function showInvitation(invitation: Schemas['EdgePostInvitation']) {
    once.invitation = invitation
    name = phone = typed = ''
    changed()
  }
</script>

<Act label={t(post ? 'successor.go' : 'post.add')} title={post && `${t('successor.go')} · ${post.name}`} go={t('post.invite')}
  look={post ? 'row' : 'main'} help={post && t('successor.loses')} {body} done={showInvitation}
  send={({ signal }) => answer(api.POST('/v1/edge-posts', { body, signal }))}>
  {#if post}
    <p>{t('successor.keeps')}</p>
    {#if post.asked_at}<p>{t('successor.contact', { at: moment(post.asked_at) })}</p>{/if}
    {#if post.report?.unsent}<p>{t('successor.unsent', { count: post.report.unsent })}</p>{/if}
    <p>{t('successor.stolen')}</p>
  {:else}
    <Input label={t('post.name')} at="/name" bind:value={name} maxlength={64} spellcheck="false" hint={t('post.name.hint')} />
    <Input label={t('object.phone')} at="/phone" bind:value={phone} maxlength={64} inputmode="tel" />
  {/if}
  <Input label={t('post.addresses')} at="/addresses" rows={2} bind:value={typed} hint={t('successor.addresses')} />
</Act>
