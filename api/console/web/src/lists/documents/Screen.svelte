<script lang="ts">
  import { session } from '../../account/session.svelte'
  import Import, { wipeUploads } from '../../imports/Import.svelte'
  import '../../office/office.css'
  import { t } from '../../office/words'
  import PostsToCall from '../../person/ending/PostsToCall.svelte'
  import PersonCase from '../../person/PersonCase.svelte'
  import { to } from '../../shell/route.svelte'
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
