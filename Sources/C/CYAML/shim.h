// libyaml: the events of a text. Unions and marks, which Swift would copy whole, it gets as functions.
#ifndef REHEARSE_CYAML_H
#define REHEARSE_CYAML_H

#include <yaml.h>

static inline const char *eventAnchor(const yaml_event_t *event) {
    switch (event->type) {
    case YAML_ALIAS_EVENT: return (const char *)event->data.alias.anchor;
    case YAML_SCALAR_EVENT: return (const char *)event->data.scalar.anchor;
    case YAML_SEQUENCE_START_EVENT: return (const char *)event->data.sequence_start.anchor;
    case YAML_MAPPING_START_EVENT: return (const char *)event->data.mapping_start.anchor;
    default: return NULL;
    }
}

static inline const char *eventTag(const yaml_event_t *event) {
    switch (event->type) {
    case YAML_SCALAR_EVENT: return (const char *)event->data.scalar.tag;
    case YAML_SEQUENCE_START_EVENT: return (const char *)event->data.sequence_start.tag;
    case YAML_MAPPING_START_EVENT: return (const char *)event->data.mapping_start.tag;
    default: return NULL;
    }
}

static inline const unsigned char *scalarValue(const yaml_event_t *event) { return event->data.scalar.value; }
static inline size_t scalarLength(const yaml_event_t *event) { return event->data.scalar.length; }
static inline int scalarStyle(const yaml_event_t *event) { return (int)event->data.scalar.style; }

// GNU's, which Swift's view of glibc leaves out. Whether a text has a word.
static inline int hasBytes(const void *text, size_t count, const void *word, size_t length) {
    extern void *memmem(const void *, size_t, const void *, size_t);
    return memmem(text, count, word, length) != 0;
}

#endif
