<script lang="ts">
  import Stage from './Stage.svelte'
  import Start from './Start.svelte'
  import { visit } from './visit.svelte'

  void visit.resume()

  /** The console clears the storage when its user signs out. */
  function noteSignOut({ key, storageArea }: StorageEvent): void {
    if (key === null && storageArea === sessionStorage && !visit.isBusy) visit.leave()
  }
</script>

<svelte:window onpopstate={visit.resume} onstorage={noteSignOut} />

{#if visit.view}<Stage view={visit.view} />{:else}<Start />{/if}
