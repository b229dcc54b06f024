// Package e2e tests the built site in a real browser. It needs "npm ci" in site/ and Chrome or
// Chromium; set CHROME to choose the executable. The tests have the build tag "slow", and package need
// says how to turn them on. To reuse the site that "make test-site" builds, set CONTROLLERSCOPE_TEST_SITE
// to the absolute path of out/test-site.
//
// The site is built once and all tests share one browser. Each test opens its own tab on its own
// server port, and so has its own localStorage. Screenshots go to out/screens.
//
// To save time, most pages call the native build of the simulator, in the test process. The journeys use the WASM,
// as do the tests that ask for it in pageOptions, and a student's code always does.
//
// A test fails if one of its tabs logs an error to the console. A test that provokes one, such as a failed
// download, names it with expectErrors.
//
// Tests must not depend on the speed of the machine. Wait for a condition, never for a duration,
// and use the fake timers in testdata/helpers/clock.js to show that something does not happen. The
// scripts in testdata/helpers run before every page and define the global e2e object.
//
// "make test" runs only the ten tests whose names start with TestJourney, and "make test-ci" runs the rest.
// A browser test is slow, so test a rule in a unit test, and only its wiring here.
//
// By default the tests sample their matrices of lessons, viewports, languages and themes. With
// CONTROLLERSCOPE_TEST_ALL set, they run in full, all use the WASM, and also play a lesson in Firefox and WebKit.
package e2e
