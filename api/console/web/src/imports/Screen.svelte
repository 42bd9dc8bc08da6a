<script lang="ts">
  import { session } from '../account/session.svelte'
  import { documents } from '../lists/documents/kind'
  import '../office/office.css'
  import PageTabs from '../office/parts/PageTabs.svelte'
  import { t } from '../office/words'
  import PostsToCall from '../person/ending/PostsToCall.svelte'
  import { to } from '../shell/route.svelte'
  import Head from '../ui/Head.svelte'
  import { entries } from './entries'
  import Import, { wipeUploads } from './Import.svelte'

  let { id }: { id: string } = $props()
  const kind = $derived(id === 'documents' ? documents : entries)
  session.onwipe.add(wipeUploads)
</script>

<main id="content" class="wide office">
  <Head title={t(`import.${kind.name}`)} />
  <PostsToCall />
  <PageTabs label={t('import.title')} tabs={[['', t('nav.entries')], ['documents', t('nav.documents')]]} asked={id}
    address={(key) => to('imports', key)}>
    {#key kind}<Import {kind} />{/key}
  </PageTabs>
</main>
