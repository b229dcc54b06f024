// Entry point of the bug gallery.

import { drawBugPictures } from '../features/bugs/pictures.ts';
import { initStaticPage } from '../ui/static-page.ts';

initStaticPage();
drawBugPictures();
