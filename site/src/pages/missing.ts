// Entry point of the 404 page. A static host also sends it for a short link that was typed with capitals.

import { initStaticPage } from '../app/static-page.ts';
import { lowercaseShortLink } from '../features/offline/routing.ts';

const root = new URL(document.body.dataset.root!, location.href).href;
const corrected = lowercaseShortLink(location.href, root);
if (corrected) location.replace(corrected);
initStaticPage();
