<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { t } from '../office/words'
  import Tag from '../ui/Tag.svelte'

  let { of }: { of: Schemas['EntryStatus'] } = $props()
  const tones = { active: 'calm', draft: 'warn', suspended: 'warn', withdrawn: 'plain', expired: 'plain' } as const
</script>

<Tag tone={tones[of]}>{t(`status.${of}`)}</Tag>
