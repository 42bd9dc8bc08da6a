<script lang="ts">
  import { session } from '../../account/session.svelte'
  import { to } from '../../shell/route.svelte'
  import Import, { wipeUploads } from '../imports/Import.svelte'
  import PersonCase from '../lifecycle/PersonCase.svelte'
  import '../office.css'
  import PostsToCall from '../parts/PostsToCall.svelte'
  import { t } from '../words'
  import Documents from './Documents.svelte'
  import { documents } from './kind'

  let { id }: { id: string } = $props()
  session.onwipe.add(wipeUploads)
</script>

<main id="content" class="wide office">
  <PostsToCall />
  {#if id === 'import'}
    <p><a class="back" href={to('documents')}>← {t('documents.title')}</a></p>
    <h1>{t('import.documents')}</h1>
    <Import kind={documents} />
  {:else if id}
    <p><a class="back" href={to('documents')}>← {t('documents.title')}</a></p>
    <h1>{t('referred.unknown')}</h1>
    {#key id}<PersonCase {id} />{/key}
  {:else}<Documents />{/if}
</main>
