<script lang="ts">
  import Camera from '../camera/Camera.svelte'
  import type { Photo } from '../camera/photo'
  import Picture from '../camera/Picture.svelte'
  import { t } from '../lib/words.svelte'
  import BirthFields from './BirthFields.svelte'
  import { desk } from './desk.svelte'
  import DocumentFields from './DocumentFields.svelte'
  import FromDocument from './FromDocument.svelte'
  import type { Question } from './question'
  import TextField from './TextField.svelte'
  import { traveller } from './traveller.svelte'

  // The camera or the fields that answer one question.
  let { question }: { question: Question } = $props()
  // The node takes a place of birth only with a date.
  const lacksDate = !traveller.knownBirth

  async function searchWith(photo: Promise<Photo>) {
    await traveller.camera.take(photo)
    // The officer may have gone back, or on to the next traveller, while the photo was made.
    if (traveller.interview.answering === 'photo' && traveller.camera.photo) void desk.search()
  }
</script>

<h1 id="form-title" tabindex="-1">{t(`ask.${question}`)}</h1>
{#if question === 'photo'}
  <section aria-label={t('photo.title')}>
    {#if traveller.camera.photo}<Picture onface={() => desk.search()} />
    {:else}<Camera bind:this={desk.camera} taken={searchWith} opens hasShutter={false} />{/if}
  </section>
{:else if question === 'parents'}
  <TextField field="father" />
  <TextField field="mother" />
  <p class="hint">{t('ask.parents.hint')}</p>
  <FromDocument field="parents" bind:marked={traveller.form.fromDocument} />
{:else if question === 'birthplace'}
  <TextField field="place" />
  <FromDocument field="birth_place" bind:marked={traveller.form.fromDocument} />
  {#if lacksDate}<BirthFields hint={t('person.birth.hint')} required />{/if}
{:else if question === 'birth'}
  <BirthFields hint={t('ask.birth.hint')} />
{:else if question === 'name'}
  <TextField field="name" />
{:else}
  <DocumentFields />
  <TextField field="number" />
{/if}
