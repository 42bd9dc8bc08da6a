<script lang="ts">
  import { documents } from '../list/documents/kind'
  import { Head, PageTabs, session, t, to } from '../office/kit'
  import PostsToCall from '../person/ending/PostsToCall.svelte'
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
