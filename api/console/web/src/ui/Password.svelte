<script lang="ts">
  import { Eye, EyeOff } from 'lucide'
  import { t } from '../lib/words.svelte'
  import Icon from './Icon.svelte'

  type Props = { id: string; label: string; value: string; complete: 'current-password' | 'new-password'; hint?: string; wrong?: string; focus?: boolean }
  let { id, label, value = $bindable(), complete, hint = '', wrong = '', focus = false }: Props = $props()
  let shown = $state(false)
</script>

<div class="field">
  <label for={id}>{label}</label>
  <div class="with">
    <!-- svelte-ignore a11y_autofocus -->
    <input {id} type={shown ? 'text' : 'password'} bind:value autocomplete={complete} required maxlength="1024" autocapitalize="off" spellcheck="false" autofocus={focus}
      aria-invalid={wrong ? 'true' : undefined} aria-describedby={hint || wrong ? `${id}-more` : undefined} />
    <button type="button" class="quiet eye" aria-pressed={shown} aria-label={t('signin.show')} onclick={() => (shown = !shown)}>
      <Icon of={shown ? Eye : EyeOff} />
    </button>
  </div>
  {#if wrong}<p class="wrong" id="{id}-more">{wrong}</p>{:else if hint}<p class="hint" id="{id}-more">{hint}</p>{/if}
</div>
