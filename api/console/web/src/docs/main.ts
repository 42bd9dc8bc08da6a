import { mount } from 'svelte'
import { theme } from '../ui/theme'
import Docs from './Docs.svelte'
import './docs.css'

theme()
mount(Docs, { target: document.getElementById('app')! })
