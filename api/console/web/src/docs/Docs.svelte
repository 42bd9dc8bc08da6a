<script lang="ts">
  import Call from './Call.svelte'
  import type { Contract } from './contract'
  import Shape from './Shape.svelte'
  import Text from './Text.svelte'

  let wanted = $state('')
  const loaded = fetch('/openapi.json').then((r) => r.json() as Promise<Contract>)

  /** The operations of a tag that have the wanted word. */
  function calls(c: Contract, tag: string) {
    const word = wanted.trim().toLowerCase()
    return Object.entries(c.paths).flatMap(([path, methods]) => Object.entries(methods).map(([method, op]) => ({ path, method, op })))
      .filter(({ path, op }) => op.tags[0] === tag && `${path} ${op.operationId} ${op.summary} ${op.description ?? ''}`.toLowerCase().includes(word))
  }
</script>

<main class="docs">
  {#await loaded}
    <p role="status">Reading the contract…</p>
  {:then c}
    <h1>{c.info.title} {c.info.version}: the REST interface of this node</h1>
    <Text of={c.info.description} />
    <p><a class="link" href="/openapi.json">The contract as JSON</a></p>
    <div class="field"><label for="find">Find an operation</label><input id="find" type="search" bind:value={wanted} autocomplete="off" /></div>
    {#each c.tags as tag (tag.name)}
      {const found = $derived(calls(c, tag.name))}
      {#if found.length}
        <section>
          <h2>{tag.name}</h2>
          <p>{tag.description}</p>
          {#each found as one (one.op.operationId)}<Call contract={c} {...one} />{/each}
        </section>
      {/if}
    {/each}
    <h2>Schemas</h2>
    {#each Object.entries(c.components.schemas) as [name, schema] (name)}
      <section id="schema-{name}"><h3>{name}</h3>{#if schema.description}<Text of={schema.description} />{/if}<Shape of={schema} /></section>
    {/each}
  {:catch}
    <p role="alert">The node did not give its contract. Load the page again.</p>
  {/await}
</main>
