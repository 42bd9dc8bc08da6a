import '../src/ui/tokens.css'
import '../src/ui/base.css'
import '../src/ui/components.css'
import { mount } from 'svelte'
import { preferred, speak } from '../src/lib/words.svelte'
import App from './App.svelte'

await speak(preferred())
mount(App, { target: document.getElementById('app')! })
