<script lang="ts">
  import { session } from '../account/session.svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import { country, moment } from '../lib/words.svelte'
  import Condition from '../lists/alerts/Condition.svelte'
  import { awaitsActivation } from '../lists/alerts/counts'
  import Cost from '../office/Cost.svelte'
  import Ask from '../office/parts/Ask.svelte'
  import Lines from '../office/parts/Lines.svelte'
  import Shown from '../office/parts/Shown.svelte'
  import { Reading } from '../office/read.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'
  import Decide from '../partners/decisions/Decide.svelte'
  import Preview from '../partners/Preview.svelte'
  import { to } from '../shell/route.svelte'
  import Note from '../ui/Note.svelte'
  import AlertOverride from './AlertOverride.svelte'
  import Clearances from './Clearances.svelte'
  import End from './ending/End.svelte'
  import Merge from './ending/Merge.svelte'
  import PostsToCall from './ending/PostsToCall.svelte'
  import Relist from './ending/Relist.svelte'
  import Stops from './ending/Stops.svelte'
  import Faces from './Faces.svelte'
  import { keepWarnings, warnings } from './form/Edit.svelte'
  import History from './History.svelte'
  import Holders from './Holders.svelte'
  import Impact from './Impact.svelte'
  import { writeLink } from './link'
  import Looks from './Looks.svelte'
  import PersonCase from './PersonCase.svelte'
  import { told } from './told'
  import Warning from './Warning.svelte'
  import Warrants from './Warrants.svelte'

  let { id }: { id: string } = $props()
  const entry = new Reading<Schemas['Entry']>((consistency) => answer(api.GET('/v1/entries/{entry}', { params: { path: { entry: id }, query: { consistency } } })))
  const sending = new Sending()
  let asking = $state<'suspended' | 'withdrawn' | 'erased' | 'unlinked' | 'relisted' | null>(null)
  /** The entry to merge this one into, or '' while it is still to be chosen. */
  let mergeInto = $state<string>()
  /** The same for the warrant to link this one with. */
  let linkWith = $state<string>()
  let check = $state<Impact>()
  let stops = $state<Stops>()
  $effect(() => {
    if (id) void entry.look()
  })

  /** Entries of partner countries are theirs to change. */
  const foreign = (e: Schemas['Entry']) => session.me?.stamp.partners?.some((p) => p.origin === e.origin.country) ?? false
  const mine = (e: Schemas['Entry']) => session.may('entries.write') && !foreign(e)
  const over = (e: Schemas['Entry']) => e.status === 'withdrawn'
  /** Whether no other part of the page gives this warning. */
  const isUnsaid = ({ code }: Schemas['Warning']) => code !== 'indistinct' && !(code === 'likely_duplicate' && check?.showsDuplicates())

  async function become(status: 'active' | 'suspended', reason: string, e: Schemas['Entry']) {
    const got = await sending.run([id, status, reason, e.revision], (key, signal) => answer(api.PATCH('/v1/entries/{entry}', {
      params: { path: { entry: id }, header: { 'If-Match': `"${e.revision}"`, 'Idempotency-Key': key } },
      headers: { 'Content-Type': 'application/merge-patch+json' }, body: { status, ...(reason && { reason }) }, signal,
    })))
    await entry.look()
    return !!got
  }
  async function erase(reason: string) {
    const body = { records: [id], reason }
    const got = await sending.run(body, (_, signal) => answer(api.POST('/v1/erasures', { body, signal })))
    if (got?.erased) location.hash = to('entries')
    return !!got
  }
  async function suspend(reason: string, e: Schemas['Entry']) {
    if (stops?.isShown()) return become('suspended', reason, e)
    sending.problem = t('stops.wait')
    return false
  }
  async function removeLink(reason: string, e: Schemas['Entry']) {
    const written = await writeLink(sending, e, null, reason)
    if (written) showWritten(written)
    return !!written
  }
  function showWritten(written: Schemas['EntryWritten']) {
    keepWarnings(written)
    if (written.id === id) void entry.look()
    else location.hash = to('entries', written.id)
  }
</script>

{#snippet actions(e: Schemas['Entry'])}
  <div class="does">
    <a class="button" href={to('entries', `${e.id}/edit`)}>{t('entry.edit')}</a>
    {#if e.status === 'active'}<button type="button" onclick={() => (asking = 'suspended')}>{t('entry.suspend')}</button>{/if}
    {#if e.status !== 'expired'}<button type="button" onclick={() => (mergeInto = '')}>{t('merge.go')}</button>{/if}
    {#if e.other_warrants}<button type="button" onclick={() => (asking = 'unlinked')}>{t('link.remove')}</button>
    {:else}<button type="button" onclick={() => (linkWith = '')}>{t('link.go')}</button>{/if}
    <button type="button" onclick={() => (asking = 'withdrawn')}>{t('entry.withdraw')}</button>
  </div>
{/snippet}

<p><a class="back" href={to('entries')}>← {t('entries.title')}</a></p>
<h1><bdi>{entry.value ? (entry.value.names[0]?.full ?? t('entries.unnamed')) : t('entry.title')}</bdi></h1>
<Shown of={entry}>
  {#snippet children(e)}
    <header class="top">
      <div>
        <p><span class="tag {e.status}">{t(`status.${e.status}`)}</span> {t(`category.${e.category}`)} · {t(`action.${e.action}`)}{#if e.specimen}{' '}<span class="mark">{t('card.specimen')}</span>{/if}</p>
        {#if e.minor}<p class="mark">{t('entry.minor')}</p>{/if}
      </div>
      {#if mine(e) && (over(e) || e.status === 'expired')}
        <div class="does">
          <button type="button" onclick={() => (asking = 'relisted')}>{t(e.merged_into ? 'unmerge.go' : 'relist.go')}</button>
          {#if over(e) && !e.merged_into}
            <button type="button" onclick={() => (asking = 'withdrawn')}>{t('correct.go')}</button>
          {/if}
          {#if session.may('entries.decide')}<button type="button" onclick={() => (asking = 'erased')}>{t('entry.erase')}</button>{/if}
        </div>
      {/if}
      {#if mine(e) && !over(e) && !awaitsActivation(e)}{@render actions(e)}{/if}
      {#if foreign(e) && session.may('cluster.manage')}
        <Decide {id} name={e.names[0]?.full ?? id} decision="refuse" done={() => (location.hash = to('partners'))} />
      {/if}
    </header>
    {#if awaitsActivation(e)}<Note><strong>{t('entry.inactive')}</strong></Note>{/if}
    {#if foreign(e)}<Note>{t('entry.foreign', { owner: `${country(e.origin.country)}, ${e.origin.authority}` })}</Note>{/if}
    {#each warnings(e.id).filter(isUnsaid) as one, i (i)}
      <Warning of={one} />
    {/each}
    <PostsToCall entry={id} />
    {#if e.withdrawn_reason || e.end_kind}
      <Note>
        {#if e.end_kind}<strong>{t(`end.${e.end_kind}`)}.</strong>{/if}
        {#if e.withdrawn_reason}{t('entry.withdrawn', { reason: e.withdrawn_reason })}{/if}
      </Note>
    {/if}
    {#if e.merged_into}<p><a class="button" href={to('entries', e.merged_into)}>{t('merge.open')}</a></p>{/if}
    <Warrants of={e.other_warrants} />
    {#if !awaitsActivation(e)}<Condition entry={e} />{/if}

    {#if mine(e) && awaitsActivation(e)}
      {#key e.revision}
        <Impact bind:this={check} entry={e} {sending} activate={(reason) => become('active', reason, e)} reread={() => entry.look()}
          merge={(into) => (mergeInto = into)} link={(other) => (linkWith = other)} />
      {/key}
      <div class="top">{@render actions(e)}</div>
    {/if}
    {#if session.may('cases.read')}
      {#if e.status !== 'draft'}{#key e.revision}<PersonCase {id} />{/key}{/if}
      <Clearances {id} />
    {/if}
    <div class="halves">
      <section class="panel" aria-labelledby="said">
        <h2 id="said">{t('entry.said')}</h2>
        <dl class="told">{#each told(e).filter((f) => f.lines.length && f.key !== 'entry.status') as f (f.key)}<dt>{f.label}</dt><dd><Lines lines={f.lines} /></dd>{/each}</dl>
        {#if e.references}<p class="hint">{t('entry.references')} <bdi>{e.references.join(', ')}</bdi></p>{/if}
        {#if e.source}
          <p>
            {t('entry.source', { format: t(`entry.source.${e.source.format}`) })}
            <bdi>{[e.source.list, e.source.id].filter(Boolean).join(', ')}</bdi>
          </p>
        {/if}
        <p class="hint">{t('entry.origin', { owner: `${country(e.origin.country)}, ${e.origin.authority}` })}<br />{t('entry.changed', { revision: e.revision, at: moment(e.updated_at) })}<br /><span class="id">{e.id}</span></p>
      </section>
      <div>
        <Faces entry={e} write={mine(e) && !over(e)} changed={() => entry.look()} />
        {#if mine(e) && session.may('cluster.manage')}<Preview entry={e} />{/if}
      </div>
    </div>

    {#if mine(e)}
      {#if !over(e) && session.may('entries.decide')}<AlertOverride entry={e} changed={() => entry.look()} />{/if}
      <History {id} revision={e.revision} />
      <Holders {id} revision={e.revision} />
    {/if}
    {#if session.may('audit.read')}<Looks {id} />{/if}

    {#if asking === 'erased'}
      <Ask title={t('entry.erase.title')} go={t('entry.erase')} {sending} submit={erase} close={() => (asking = null)}
        reason={t('reason')} hint={t('reason.hint')}>
        <Cost change={{ erase: [id] }} />
        <p>{t('entry.erase.help')}</p>
      </Ask>
    {:else if asking === 'suspended'}
      <Ask title={t('entry.suspend.title')} go={t('entry.suspend')} {sending} submit={(reason) => suspend(reason, e)}
        close={() => (asking = null)} reason={t('entry.suspend.reason')} hint={t('reason.hint')}>
        <Stops {id} bind:this={stops} />
        <p>{t('entry.suspend.help')} {t('end.expired.effect')}</p>
      </Ask>
    {:else if asking === 'withdrawn'}
      <End entry={e} done={showWritten} close={() => (asking = null)} />
    {:else if asking === 'relisted'}
      <Relist entry={e} done={showWritten} close={() => (asking = null)} />
    {:else if linkWith !== undefined}
      <Merge entry={e} into={linkWith} asLink done={showWritten} close={() => (linkWith = undefined)} />
    {:else if asking === 'unlinked'}
      <Ask title={t('link.remove')} go={t('link.remove')} {sending} submit={(reason) => removeLink(reason, e)}
        close={() => (asking = null)} reason={t('reason')} hint={t('reason.hint')}><p>{t('link.remove.help')}</p></Ask>
    {:else if mergeInto !== undefined}
      <Merge entry={e} into={mergeInto} done={showWritten} close={() => (mergeInto = undefined)} />
    {/if}
  {/snippet}
</Shown>
