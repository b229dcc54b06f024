package cli

// This file implements the --props flag, which supplies server.properties to several commands.

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"unicode"

	"github.com/magiconair/properties"
	"github.com/spf13/cobra"

	"controllerscope/core/input"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/spelling"
)

func addPropsFlag(cmd *cobra.Command, entries *[]string) {
	cmd.Flags().StringArrayVar(entries, "props", nil, "a broker property as `KEY=VALUE`, or a server.properties file")
}

// parseProps merges the values of --props, of which the last one wins, and warns about unknown
// properties.
func (a *app) parseProps(entries []string) (map[string]string, error) {
	props, err := a.mergeProps(entries)
	a.warnUnknownProps(props)
	return props, err
}

// parseLoadProps is like parseProps for a real cluster, whose server.properties is full of names
// from later versions and from plugins. Of those in a file, it warns only about likely typos.
func (a *app) parseLoadProps(entries []string) (map[string]string, error) {
	const maxTypoDistance = 2
	props, err := a.mergeProps(entries)
	suspects := maps.Clone(props)
	maps.DeleteFunc(suspects, func(key, value string) bool {
		return !slices.Contains(entries, key+"="+value) &&
			spelling.Distance(key, nearestProperty(key)) > maxTypoDistance
	})
	a.warnUnknownProps(suspects)
	return props, err
}

func (a *app) mergeProps(entries []string) (map[string]string, error) {
	props := map[string]string{}
	for i, entry := range entries {
		if info, err := os.Stat(entry); err == nil && !info.IsDir() {
			file, err := readProperties(entry)
			if err != nil {
				return nil, locale.At("--props", err)
			}
			a.dropGarbledProps(file)
			keys := slices.Collect(maps.Keys(file.Values))
			if len(keys) > 0 && !slices.ContainsFunc(keys, isKnownProperty) {
				return nil, locale.NewMessage("cli.notProperties", "file", entry)
			}
			maps.Copy(props, file.Values)
			a.propertiesFiles = append(a.propertiesFiles, file)
			continue
		}
		key, value, ok := strings.Cut(entry, "=")
		// The entry may hold a secret, so the error omits it. In "KEY:c2VjcmV0==", the secret would
		// become part of the key, which is never redacted.
		if !ok || key == "" || strings.ContainsAny(key, ": \t") {
			return nil, locale.NewMessage("cli.invalidProps", "number", i+1)
		}
		props[key] = configdef.String(value)
	}
	return props, nil
}

// dropGarbledProps warns about the lines of a file on which a property's name runs into its value, as it does with
// a full-width equals sign. Kafka ignores them too, and the rest of such a key may be a secret.
func (a *app) dropGarbledProps(file tools.PropertiesFile) {
	for _, key := range slices.Sorted(maps.Keys(file.Values)) {
		end := strings.IndexFunc(key, func(r rune) bool { return r > unicode.MaxASCII })
		if end > 0 && isKnownProperty(key[:end]) {
			cause := fmt.Errorf(`%s is not set, because its name is not followed by an ASCII "="`, key[:end])
			located := file.Locate(&configdef.Error{Key: key, Value: file.Values[key], Err: cause})
			fmt.Fprintln(a.stderr, "warning:", located)
			delete(file.Values, key)
		}
	}
}

// warnUnknownProps names each property that Kafka does not define, along with the nearest one that
// it does. Such a property may belong to a plugin, so it is not an error, and its value may be a
// secret.
func (a *app) warnUnknownProps(props map[string]string) {
	for _, key := range slices.Sorted(maps.Keys(props)) {
		if isKnownProperty(key) {
			continue
		}
		if strings.Trim(props[key], "=") == "" && !strings.Contains(key, ".") {
			// A wrapped line of a private key or password parses as a property without a value.
			fmt.Fprintln(a.stderr, "warning: ignoring an unknown broker property that has no value")
			continue
		}
		a.notify(locale.NewMessage("cli.unknownProperty", "key", locale.Quoted(key), "nearest", nearestProperty(key)))
	}
}

func isKnownProperty(key string) bool { return slices.Contains(server.PropertyNames(key), key) }

func nearestProperty(key string) string {
	typed := strings.ToLower(key)
	return slices.MinFunc(server.PropertyNames(key), func(x, y string) int {
		return cmp.Compare(spelling.Distance(typed, x), spelling.Distance(typed, y))
	})
}

// readProperties reads a Java properties file as Kafka's Utils.loadProps does, and trims the values
// as ConfigDef does.
func readProperties(name string) (tools.PropertiesFile, error) {
	text, err := readText(input.Properties, name)
	file := tools.PropertiesFile{Name: name, Text: text}
	if err != nil {
		return file, err
	}
	// Unlike Java, the library mishandles a backslash before CRLF or at the end of the file.
	loader := properties.Loader{Encoding: properties.UTF8, DisableExpansion: true}
	parsed, err := loader.LoadBytes([]byte(strings.ReplaceAll(text, "\r\n", "\n") + "\n"))
	if err != nil {
		// The library's message may quote a secret, so only its line number is kept.
		location, line := name, 0
		if _, err := fmt.Sscanf(err.Error(), "properties: Line %d:", &line); err == nil {
			location = fmt.Sprintf("%s:%d", name, line)
		}
		return file, locale.At(location, locale.NewMessage("cli.malformedProperty"))
	}
	file.Values = parsed.Map()
	for key, value := range file.Values {
		file.Values[key] = configdef.String(value)
	}
	return file, nil
}

// locateProperty adds the file and line to an error about a value that came from a file of --props. Each command
// checks those values at its own time, and only the ones that it needs.
func (a *app) locateProperty(err error) error {
	for _, file := range slices.Backward(a.propertiesFiles) {
		err = file.Locate(err)
	}
	return err
}
